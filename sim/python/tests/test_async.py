"""Tests the awaitable API under pytest-asyncio and AnyIO."""

import asyncio
import inspect
import threading

import anyio
import pytest
import seedlog
from seedlog import WaitTimeout
from seedlog._event_loop import run_in_thread


@pytest.fixture(params=["asyncio", "trio"])
def anyio_backend(request):
    return request.param


@pytest.mark.parametrize("name", ["Broker", "Cluster", "Process", "Rule"])
def test_the_awaitable_api_has_the_same_calls(name):
    blocking, awaitable = getattr(seedlog, name), getattr(seedlog, f"Async{name}")
    calls = {call for call, _ in inspect.getmembers(blocking, inspect.isfunction) if not call.startswith("_")}
    not_awaited = {call for call in calls if not inspect.iscoroutinefunction(getattr(awaitable, call))}
    assert not_awaited <= {"process", "librdkafka_config", "aiokafka_config"}


@pytest.mark.asyncio
async def test_other_tasks_run_during_a_wait(async_kafka):
    # These are more waits than asyncio's default executor has threads.
    waits = [async_kafka.records("orders", count=1) for _ in range(33)]
    *results, _ = await asyncio.gather(*waits, async_kafka.produce("orders", ["a"]))
    assert {records[0].value for records in results} == {b"a"}


@pytest.mark.asyncio
async def test_handles_are_awaitable(async_kafka):
    leader = await async_kafka.move_leader("orders", to=async_kafka.brokers[1])
    assert leader == async_kafka.brokers[1] == await async_kafka.leader_of("orders")
    rule = await async_kafka.fault("Produce", broker=leader, action="hold", optional=True)
    await rule.release()
    assert rule.fired == 0
    sleeper = await async_kafka.process(["sleep", "999"]).start()
    assert await sleeper.stop() == -15


@pytest.mark.anyio
async def test_cancelling_ends_a_wait(kafka, async_kafka):
    await async_kafka.produce("orders", ["a"])
    is_waiting, has_ended = threading.Event(), threading.Event()

    def match(record):
        is_waiting.set()
        return record.value

    def wait():
        try:
            kafka.assert_pipeline("orders", "out", match=match, timeout=120)
        finally:
            has_ended.set()

    async with anyio.create_task_group() as tasks:
        tasks.start_soon(run_in_thread, wait)
        assert await anyio.to_thread.run_sync(is_waiting.wait, 60)
        tasks.cancel_scope.cancel()
    assert await anyio.to_thread.run_sync(has_ended.wait, 60)


@pytest.mark.anyio
async def test_only_a_blocking_wait_blames_the_event_loop(kafka, async_kafka):
    with pytest.raises(WaitTimeout, match="^This call blocked the running event loop.*async_kafka"):
        kafka.records("orders", count=1, timeout=0)
    with pytest.raises(WaitTimeout, match="^Topic 'orders' has only 0"):
        await async_kafka.records("orders", count=1, timeout=0)
