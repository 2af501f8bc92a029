import asyncio

import pytest
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def shout(settings):
    consumer = AIOKafkaConsumer("words", group_id="shout", auto_offset_reset="earliest", **settings)
    async with AIOKafkaProducer(**settings) as producer, consumer:
        async for word in consumer:
            await producer.send_and_wait("shouts", word.value.upper())


@pytest.mark.asyncio
async def test_every_word_is_shouted(async_kafka):
    await async_kafka.create_topics("words", "shouts")
    service = asyncio.create_task(shout(async_kafka.aiokafka_config()))
    try:
        await async_kafka.produce("words", ["hello", "world"])
        shouts = await async_kafka.records("shouts", count=2)
        assert [record.value for record in shouts] == [b"HELLO", b"WORLD"]
    finally:
        service.cancel()
        await asyncio.wait([service])
