"""The client setup that all example applications share."""

import os

from confluent_kafka import Consumer, KafkaException, Producer

CONFIG = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}


def new_consumer(name, topic):
    offsets = {"auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer = Consumer({**CONFIG, "client.id": name, "group.id": name, **offsets})
    consumer.subscribe([topic])
    return consumer


def new_producer(name, transactional=False):
    transactions = {"transactional.id": name} if transactional else {}
    return Producer({**CONFIG, "client.id": name, "enable.idempotence": True, **transactions})


def messages(consumer):
    while True:
        message = consumer.poll(1)
        if message is not None and message.error():
            print("failed to poll:", message.error())
        elif message is not None:
            yield message


def send(producer, topic, value, key=None):
    """Waits for the acknowledgement."""
    errors = []
    producer.produce(topic, value, key, on_delivery=lambda error, message: errors.append(error))
    producer.flush()
    if errors[0]:
        raise KafkaException(errors[0])
