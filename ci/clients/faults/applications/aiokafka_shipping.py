"""Ships each order with aiokafka. With the argument "transactional", it ships each order exactly once."""

import asyncio
import os
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition

CONFIG = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client_id": "shipping"}
IS_TRANSACTIONAL = "transactional" in sys.argv


async def ship(order, producer, consumer):
    offsets = {TopicPartition(order.topic, order.partition): order.offset + 1}
    if IS_TRANSACTIONAL:
        async with producer.transaction():
            await producer.send_and_wait("shipments", order.value)
            await producer.send_offsets_to_transaction(offsets, "shipping")
    else:
        await producer.send_and_wait("shipments", order.value)
        await consumer.commit(offsets)


async def main():
    transactional_id = "shipping" if IS_TRANSACTIONAL else None
    offsets = {"auto_offset_reset": "earliest", "enable_auto_commit": False, "isolation_level": "read_committed"}
    async with AIOKafkaProducer(**CONFIG, enable_idempotence=True, transactional_id=transactional_id) as producer:
        async with AIOKafkaConsumer("orders", **CONFIG, group_id="shipping", **offsets) as consumer:
            async for order in consumer:
                await ship(order, producer, consumer)


asyncio.run(main())
