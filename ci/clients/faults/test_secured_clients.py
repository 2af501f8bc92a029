"""Each client accepts the settings of a secured cluster as they are.

The packages' own tests cover confluent-kafka and KafkaJS. Run this with `ci/sim/test-cluster.sh clients`.
"""

import asyncio
import subprocess

import pytest
from aiokafka import AIOKafkaProducer
from kafka import KafkaProducer
from seedlog import Cluster

CONFLUENT_NODE = """
const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS;
const [security, mechanism] = process.argv.slice(1);
require('seedlog-test').startCluster({ brokers: 1, topics: ['orders'], security }).then(async (kafka) => {
  const producer = new Kafka(kafka.librdkafkaConfig({ mechanism })).producer();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'a' }] });
  await producer.disconnect();
  await kafka.records('orders', { count: 1 });
  await kafka.close();
});
"""


@pytest.fixture(
    scope="module",
    params=[("SSL", None), ("SASL_PLAINTEXT", "SCRAM-SHA-256"), ("SASL_SSL", "PLAIN"), ("SASL_SSL", "SCRAM-SHA-512")],
    ids=str,
)
def variant(request):
    return request.param


@pytest.fixture(scope="module")
def settings(variant):
    security, mechanism = variant
    with Cluster(topics=["orders"], security=security) as cluster:
        yield cluster.aiokafka_config(mechanism=mechanism)


def test_aiokafka(settings):
    async def send():
        async with AIOKafkaProducer(**settings) as producer:
            await producer.send_and_wait("orders", b"a")

    asyncio.run(send())


def test_kafka_python(settings):
    producer = KafkaProducer(**settings)
    try:
        producer.send("orders", b"a").get(timeout=60)
    finally:
        producer.close()


def test_confluent_node(variant):
    subprocess.run(["node", "-e", CONFLUENT_NODE, *filter(None, variant)], check=True, timeout=120)
