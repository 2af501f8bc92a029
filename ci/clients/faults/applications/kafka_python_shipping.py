"""Ships each order with kafka-python, at least once."""

import os

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition

CONFIG = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","), "client_id": "shipping"}

producer = KafkaProducer(**CONFIG, enable_idempotence=True)
offsets = {"auto_offset_reset": "earliest", "enable_auto_commit": False}
consumer = KafkaConsumer("orders", **CONFIG, group_id="shipping", session_timeout_ms=10_000, **offsets)
for order in consumer:
    producer.send("shipments", order.value).get()
    consumer.commit({TopicPartition(order.topic, order.partition): OffsetAndMetadata(order.offset + 1, "", -1)})
