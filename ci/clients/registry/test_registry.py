"""Confluent's Python client encodes a value in each format, and a second client decodes it."""

import base64
import json
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, SchemaRegistryError
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, timestamp_pb2

ORDERS = SerializationContext("orders", MessageField.VALUE)
ORDER = {"item": "book"}
AVRO = {"type": "record", "name": "Order", "fields": [{"name": "item", "type": "string"}]}
JSON = {"title": "Order", "type": "object", "properties": {"item": {"type": "string"}}}
MONEY = 'syntax = "proto3"; package shop; message Money { int64 cents = 1; }'
PROTOBUF = """
    syntax = "proto3";
    package shop;
    import "money.proto";
    import "google/protobuf/timestamp.proto";
    message Order {
      optional string item = 1;
      map<string, Money> prices = 2;
      google.protobuf.Timestamp time = 3;
    }
"""


@pytest.fixture(scope="session")
def kafka_options():
    return {"brokers": 1, "topics": ["orders"], "schema_registry": True}


@pytest.fixture
def client(kafka):
    """Creates clients with empty caches."""
    return lambda: SchemaRegistryClient({"url": kafka.schema_registry_url, "basic.auth.user.info": "any:secret"})


def test_avro(kafka, client):
    kafka.produce("orders", [AvroSerializer(client(), json.dumps(AVRO))(ORDER, ORDERS)])
    kafka.produce("orders", [ORDER, None], subject="orders-value")
    kafka.produce("orders", [b"\0\0\0\0\1"])

    first, second, tombstone, unknown = kafka.records("orders")
    assert AvroDeserializer(client())(first.value, ORDERS) == first.decoded == ORDER
    assert second.value == first.value and tombstone.value is None
    assert "Schema 1 not found" in unknown.decode_error


def test_json(kafka, client):
    data = JSONSerializer(json.dumps(JSON), client())(ORDER, ORDERS)

    assert JSONDeserializer(None, schema_registry_client=client())(data, ORDERS) == ORDER
    kafka.produce("orders", [data])
    assert kafka.records("orders")[0].decoded == ORDER


def compile_with_registry(client):
    """Registers the texts, and builds a message class from the descriptors that the registry returns."""
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(timestamp_pb2.DESCRIPTOR.serialized_pb)
    money = SchemaReference("money.proto", "money.proto", 1)
    for name, schema in ("money.proto", Schema(MONEY, "PROTOBUF")), ("order", Schema(PROTOBUF, "PROTOBUF", [money])):
        serialized = client().get_schema(client().register_schema(name, schema), fmt="serialized").schema_str
        file = descriptor_pb2.FileDescriptorProto.FromString(base64.b64decode(serialized))
        file.name = name
        pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


def test_protobuf_with_a_reference(kafka, client):
    order_class = compile_with_registry(client)
    order = order_class(item="book", prices={"net": {"cents": 999}}, time={"seconds": 1})

    data = ProtobufSerializer(order_class, client())(order, ORDERS)

    assert ProtobufDeserializer(order_class, None, client())(data, ORDERS) == order
    assert client().get_latest_version("orders-value").schema_id == client().get_latest_version("order").schema_id
    kafka.produce("orders", [data])
    decoded = kafka.records("orders")[0].decoded
    assert decoded == {"item": "book", "prices": {"net": {"cents": 999}}, "time": {"seconds": 1, "nanos": 0}}
    kafka.produce("orders", [decoded], subject="orders-value")
    assert ProtobufDeserializer(order_class, None, client())(kafka.records("orders")[1].value, ORDERS) == order


def test_a_held_request_continues_after_its_release(kafka, client):
    rule = kafka.fault("SchemaRegistry", action="hold")
    with ThreadPoolExecutor() as threads:
        subjects = threads.submit(client().get_subjects)
        rule.wait()
        assert not subjects.done()
        rule.release()
        assert isinstance(subjects.result(), list)
    assert "GET /subjects is held" in kafka.report()


def test_an_incompatible_schema_is_rejected_and_reported(kafka, client):
    client().register_schema("orders-value", Schema(json.dumps(AVRO), "AVRO"))
    changed = Schema(json.dumps(AVRO).replace("string", "int"), "AVRO")

    assert not client().test_compatibility("orders-value", changed)
    with pytest.raises(SchemaRegistryError) as error:
        client().register_schema("orders-value", changed)
    assert error.value.http_status_code == 409
    assert "TYPE_MISMATCH" in kafka.report(full=True)


def test_a_reset_keeps_preloaded_schemas_and_ids(kafka, client):
    kafka.preload_schema("kept-value", 42, {"type": "string"})
    schema_id = client().register_schema("orders-value", Schema(json.dumps(AVRO), "AVRO"))

    kafka.reset()

    assert client().get_subjects() == ["kept-value"]
    assert client().get_latest_version("kept-value").schema_id == 42
    assert json.loads(client().get_schema(schema_id).schema_str) == AVRO


def test_a_process_gets_the_url(kafka):
    program = f"import os; assert os.environ['SCHEMA_REGISTRY_URL'] == {kafka.schema_registry_url!r}"

    kafka.process([sys.executable, "-c", program]).start().wait()
