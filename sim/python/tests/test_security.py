"""Tests secured clusters with librdkafka. `ci/clients/faults` adds the other clients."""

import os
import socket

import pytest
from confluent_kafka import KafkaError, Producer
from confluent_kafka.admin import AclBinding, AclOperation, AclPermissionType, AdminClient
from confluent_kafka.admin import ResourcePatternType, ResourceType
from seedlog import AsyncCluster, Cluster
from test_cluster import until


@pytest.fixture(scope="module")
def secured_cluster():
    # Linux routes all of 127.0.0.0/8 to loopback, so this address stands in for a container network's gateway.
    with Cluster(topics=["orders"], security="SASL_SSL", container_host="127.0.0.2") as cluster:
        yield cluster
    assert not os.path.exists(cluster.librdkafka_config()["ssl.ca.location"])


@pytest.fixture
def secured(secured_cluster):
    yield secured_cluster
    secured_cluster.reset()


def send(settings):
    """Returns the error code, or None."""
    errors = []
    producer = Producer(settings)
    producer.produce("orders", "a", on_delivery=lambda error, message: errors.append(error and error.code()))
    producer.flush(60)
    return errors[0]


@pytest.mark.parametrize("mechanism", ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"])
def test_rules_apply_to_secured_connections(secured, mechanism):
    secured.fault("Produce", error="INVALID_RECORD")
    assert send(secured.librdkafka_config(mechanism=mechanism)) == KafkaError.INVALID_RECORD
    assert send(secured.librdkafka_config(mechanism=mechanism)) is None
    assert len(secured.records("orders")) == 1


def test_containers_get_the_same_security_and_rules(secured):
    settings = {**secured.librdkafka_config(), "bootstrap.servers": secured.container_bootstrap_servers}
    assert {broker.host for broker in AdminClient(settings).list_topics(timeout=60).brokers.values()} == {"127.0.0.2"}
    secured.fault("Produce", error="INVALID_RECORD")
    assert send(settings) == KafkaError.INVALID_RECORD


def test_acls_last_until_the_reset(secured):
    admin = AdminClient(secured.librdkafka_config())
    resource = (ResourceType.TOPIC, "orders", ResourcePatternType.LITERAL)
    acl = AclBinding(*resource, "User:app", "*", AclOperation.WRITE, AclPermissionType.ALLOW)
    admin.create_acls([acl])[acl].result()
    until(lambda: send(secured.librdkafka_config(user="app")) is None)
    secured.reset()
    assert send(secured.librdkafka_config(user="app")) == KafkaError.TOPIC_AUTHORIZATION_FAILED
    assert "TOPIC_AUTHORIZATION_FAILED" in secured.report()


@pytest.mark.parametrize(
    "mistake, line",
    [
        ({"security.protocol": "PLAINTEXT"}, "it needs security.protocol=SASL_SSL"),
        ({"security.protocol": "SSL"}, "without SASL authentication"),
        ({"ssl.ca.location": None}, "the cluster's CA certificate"),
        ({"sasl.password": "wrong"}, "SASL_AUTHENTICATION_FAILED"),
    ],
)
def test_a_misconfigured_client_is_reported(secured, mistake, line):
    producer = Producer({**secured.librdkafka_config(), **mistake, "log_level": 0})
    producer.produce("orders", "a")
    until(lambda: line in secured.report())


def test_the_ssl_context_verifies_the_brokers(secured):
    settings = AsyncCluster(secured).aiokafka_config()
    host, port = settings["bootstrap_servers"][0].split(":")
    with socket.create_connection((host, int(port))) as connection:
        settings["ssl_context"].wrap_socket(connection, server_hostname=host).close()


def test_wrong_arguments_are_explained(kafka, secured):
    assert kafka.container_bootstrap_servers is None
    with pytest.raises(ValueError, match="needs the cluster option security"):
        kafka.librdkafka_config(user="app")
    with pytest.raises(ValueError, match="one of app, test"):
        secured.aiokafka_config(user="alice")
    with pytest.raises(ValueError, match="one of PLAIN"):
        secured.aiokafka_config(mechanism="SCRAM")
