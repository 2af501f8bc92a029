"""The awaitable API. Each call runs the blocking call of the same name in another thread."""

from __future__ import annotations

import functools
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Callable, Coroutine, TypeVar

from ._cluster import Broker, Cluster, Rule
from ._event_loop import run_in_thread
from ._process import Process

if TYPE_CHECKING:
    from typing_extensions import Concatenate, ParamSpec

    _P = ParamSpec("_P")

__tracebackhide__ = True

_T = TypeVar("_T")


def _awaitable(method: Callable[Concatenate[Any, _P], _T]) -> Callable[Concatenate[Any, _P], Coroutine[Any, Any, _T]]:
    """Wraps a method that returns plain data."""
    return _returning(lambda result: result, method)


def _returning(
    wrap: Callable[[Any], _T], method: Callable[Concatenate[Any, _P], Any]
) -> Callable[Concatenate[Any, _P], Coroutine[Any, Any, _T]]:
    """Wraps a method, and converts the handle that it returns."""

    @functools.wraps(method)
    async def call(self: Any, /, *arguments: _P.args, **options: _P.kwargs) -> _T:
        return wrap(await run_in_thread(lambda: method(self._blocking, *arguments, **options)))

    return call


def _broker(broker: Broker) -> AsyncBroker:
    return AsyncBroker(broker)


def _rule(rule: Rule) -> AsyncRule:
    return AsyncRule(rule)


def _process(process: Process) -> AsyncProcess:
    return AsyncProcess(process)


@dataclass(frozen=True)
class AsyncBroker:
    """A `Broker` whose actions are awaitable."""

    _blocking: Broker

    @property
    def id(self) -> int:
        return self._blocking.id

    @property
    def address(self) -> str:
        return self._blocking.address

    kill = _returning(_broker, Broker.kill)
    stop = _returning(_broker, Broker.stop)
    restart = _returning(_broker, Broker.restart)
    pause = _returning(_broker, Broker.pause)
    resume = _returning(_broker, Broker.resume)
    isolate = _returning(_broker, Broker.isolate)


@dataclass(frozen=True)
class AsyncRule:
    """A `Rule` whose methods are awaitable."""

    _blocking: Rule

    @property
    def id(self) -> int:
        return self._blocking.id

    @property
    def fired(self) -> int:
        """The number of requests on which the rule has taken effect."""
        return self._blocking.fired

    wait = _returning(_rule, Rule.wait)
    release = _awaitable(Rule.release)
    discard = _awaitable(Rule.discard)


@dataclass(frozen=True)
class AsyncProcess:
    """A `Process` whose actions are awaitable."""

    _blocking: Process

    @property
    def name(self) -> str:
        return self._blocking.name

    start = _returning(_process, Process.start)
    run_until = _returning(_process, Process.run_until)
    kill = _returning(_process, Process.kill)
    pause = _returning(_process, Process.pause)
    resume = _returning(_process, Process.resume)
    stop = _awaitable(Process.stop)
    wait = _awaitable(Process.wait)


class AsyncCluster:
    """A `Cluster` whose calls are awaitable, so that tasks on the same asyncio, Trio or AnyIO event loop keep running.

    Cancelling a call ends its wait, but does not undo an action such as a write or a kill. Without pytest, use
    `async with AsyncCluster(Cluster(...)) as kafka`.
    """

    def __init__(self, cluster: Cluster) -> None:
        self._blocking = cluster
        self.bootstrap_servers = cluster.bootstrap_servers
        self.schema_registry_url = cluster.schema_registry_url
        self.page_url = cluster.page_url
        self.container_bootstrap_servers = cluster.container_bootstrap_servers
        self.brokers = [AsyncBroker(broker) for broker in cluster.brokers]

    def __repr__(self) -> str:
        return repr(self._blocking)

    create_topics = _awaitable(Cluster.create_topics)
    preload_schema = _awaitable(Cluster.preload_schema)
    produce = _awaitable(Cluster.produce)
    records = _awaitable(Cluster.records)
    fault = _returning(_rule, Cluster.fault)
    leader_of = _returning(_broker, Cluster.leader_of)
    coordinator_of = _returning(_broker, Cluster.coordinator_of)
    transaction_coordinator_of = _returning(_broker, Cluster.transaction_coordinator_of)
    controller = _returning(_broker, Cluster.controller)
    move_leader = _returning(_broker, Cluster.move_leader)
    partition = _awaitable(Cluster.partition)
    heal = _awaitable(Cluster.heal)
    expire_members = _awaitable(Cluster.expire_members)
    inject_faults = _awaitable(Cluster.inject_faults)
    await_stable = _awaitable(Cluster.await_stable)
    await_consumed = _awaitable(Cluster.await_consumed)
    assert_pipeline = _awaitable(Cluster.assert_pipeline)
    report = _awaitable(Cluster.report)
    write_page = _awaitable(Cluster.write_page)
    verify = _awaitable(Cluster.verify)
    reset = _awaitable(Cluster.reset)
    close = _awaitable(Cluster.close)

    def librdkafka_config(self, *, user: str | None = None, mechanism: str | None = None) -> dict[str, Any]:
        """Like `Cluster.librdkafka_config`. It does not call the cluster, so it is not awaited."""
        return self._blocking.librdkafka_config(user=user, mechanism=mechanism)

    def aiokafka_config(self, *, user: str | None = None, mechanism: str | None = None) -> dict[str, Any]:
        """Like `Cluster.aiokafka_config`. It does not call the cluster, so it is not awaited."""
        return self._blocking.aiokafka_config(user=user, mechanism=mechanism)

    def process(self, command: Any, **options: Any) -> AsyncProcess:
        """Like `Cluster.process`. It only defines the process, so it is not awaited."""
        return AsyncProcess(self._blocking.process(command, **options))

    async def __aenter__(self) -> AsyncCluster:
        return self

    async def __aexit__(self, *exception: object) -> None:
        # This blocks briefly, because Trio would cancel an awaited call in a cancelled scope.
        self._blocking.close()
