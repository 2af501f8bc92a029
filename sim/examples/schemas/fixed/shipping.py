import os

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient, SchemaRegistryError
from confluent_kafka.schema_registry.avro import AvroDeserializer
from confluent_kafka.serialization import MessageField, SerializationContext

brokers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
consumer = Consumer({**brokers, "group.id": "shipping", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer(brokers)
deserialize = AvroDeserializer(SchemaRegistryClient({"url": os.environ["SCHEMA_REGISTRY_URL"], "max.retries": 0}))

consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1)
    if message is None or message.error():
        continue
    try:
        order = deserialize(message.value(), SerializationContext("orders", MessageField.VALUE))
        producer.produce("shipments", order["item"])
        producer.flush()
    except SchemaRegistryError as error:
        if error.http_status_code != 404:
            print("the registry is unavailable, retrying:", error)
            consumer.seek(TopicPartition(message.topic(), message.partition(), message.offset()))
            continue
        print("skipping a record with an unknown schema:", error)
    consumer.commit(message, asynchronous=False)
