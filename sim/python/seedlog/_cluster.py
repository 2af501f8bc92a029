"""The cluster, and handles for its brokers and fault rules."""

from __future__ import annotations

import json
import os
import re
import tempfile
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Iterable, Mapping, Sequence, Union

from . import _event_loop, _settings
from ._api import Api
from ._arguments import Duration, environment_value, error_name, milliseconds, seconds
from ._errors import SeedlogError, WaitTimeout
from ._process import Process
from ._records import Record, from_json, id_text, to_json

__tracebackhide__ = True

Match = Union[str, Callable[[Record], Any]]

_WAIT_STEP_MS = 250
_BLOCKED_LOOP = (
    "This call blocked the running event loop, so no other task could make progress. Use the async_kafka fixture or"
    " seedlog.AsyncCluster, and await the call. "
)


@dataclass(frozen=True)
class Broker:
    """A broker, which keeps its address and data across restarts. Every action returns the broker."""

    id: int
    address: str
    _api: Api = field(repr=False)

    def _act(self, action: str) -> Broker:
        self._api.call(f"/brokers/{action}", id=self.id)
        return self

    def kill(self) -> Broker:
        """Kills the broker, like `kill -9`."""
        return self._act("kill")

    def stop(self) -> Broker:
        """Performs a controlled shutdown."""
        return self._act("stop")

    def restart(self) -> Broker:
        """Stops the broker if it is running, and starts it. Waits until it serves, if a majority is running."""
        return self._act("restart")

    def pause(self) -> Broker:
        """Freezes the broker until `resume`. Its connections stay open."""
        return self._act("pause")

    def resume(self) -> Broker:
        """Resumes a paused broker."""
        return self._act("resume")

    def isolate(self) -> Broker:
        """Cuts the broker off from the other brokers until `Cluster.heal`. Clients can still reach it."""
        return self._act("isolate")


@dataclass(frozen=True)
class Rule:
    """An active fault rule."""

    id: int
    _cluster: Cluster = field(repr=False)

    @property
    def fired(self) -> int:
        """The number of requests on which the rule has taken effect."""
        return self._cluster._api.call("/rules/wait", id=self.id, times=0)["fired"]

    def wait(self, times: int = 1, *, timeout: Duration = 60) -> Rule:
        """Waits until the rule has fired this many times."""
        self._cluster._wait("/rules/wait", timeout, id=self.id, times=times)
        return self

    def release(self) -> None:
        """Ends the rule. Its held or delayed requests continue to the broker."""
        self._cluster._api.call("/rules/release", id=self.id)

    def discard(self) -> None:
        """Ends the rule. Its held or delayed requests are dropped with their connections."""
        self._cluster._api.call("/rules/discard", id=self.id)


class Cluster:
    """Real brokers in a child process. Close the cluster, or use it in a `with` statement.

    Durations are seconds or `timedelta`s. Invalid arguments raise `ValueError` or `TypeError`, and failed checks and
    waits raise `AssertionError`. On an event loop, use `AsyncCluster` instead.
    """

    def __init__(
        self,
        *,
        brokers: int = 3,
        topics: Sequence[str] = (),
        partitions: int = 1,
        config: Mapping[str, Any] | None = None,
        ports: Sequence[int] = (),
        schema_registry: bool = False,
        security: str = "PLAINTEXT",
        container_host: str | None = None,
    ) -> None:
        """`topics` exist at the start of every test, and `config` has Kafka broker settings.

        `security` is the clients' protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. SASL also enables ACLs.
        `container_host` adds a listener for containers, which reach this host by that name or IP address.
        """
        self._api = Api(
            [f"--brokers={brokers}", f"--partitions={partitions}", f"--security={security}"]
            + ([f"--container-host={container_host}"] if container_host else [])
            + [f"--topic={topic}" for topic in ([topics] if isinstance(topics, str) else topics)]
            + [f"--override={name}={value}" for name, value in (config or {}).items()]
            + [f"--ports={port}" for port in ports]
            + (["--schema-registry"] if schema_registry else [])
        )
        self._processes: list[Process] = []
        self.bootstrap_servers: str = self._api.addresses["bootstrap_servers"]
        self.schema_registry_url: str | None = self._api.addresses.get("schema_registry_url")
        self.page_url: str = self._api.addresses["page_url"]
        self.container_bootstrap_servers: str | None = self._api.addresses.get("container_bootstrap_servers")
        self.brokers = [Broker(each["id"], each["address"], self._api) for each in self._api.addresses["brokers"]]

    def __repr__(self) -> str:
        return f"<Seedlog at {self.bootstrap_servers}>"

    def librdkafka_config(self, *, user: str | None = None, mechanism: str | None = None) -> dict[str, Any]:
        """Returns the connection settings for confluent-kafka.

        With SASL, `user` is the super user "test" (default), or "app", which needs ACLs. `mechanism` is "PLAIN"
        (default), "SCRAM-SHA-256" or "SCRAM-SHA-512".
        """
        return _settings.librdkafka(self._api.addresses, user, mechanism)

    def aiokafka_config(self, *, user: str | None = None, mechanism: str | None = None) -> dict[str, Any]:
        """Like `librdkafka_config`, but returns the keyword arguments for aiokafka and kafka-python."""
        return _settings.aiokafka(self._api.addresses, user, mechanism)

    def _wait(self, path: str, timeout: Duration, refresh: Callable[[], dict[str, Any]] = dict, **fields: Any) -> Any:
        """Waits in short steps, so that a crashed application fails the test immediately.

        `refresh` computes additional fields before each step.
        """
        limit = seconds("timeout", timeout)
        deadline = time.monotonic() + limit
        while True:
            try:
                return self._api.call(path, timeout_ms=round(min(limit * 1000, _WAIT_STEP_MS)), **fields, **refresh())
            except WaitTimeout as error:
                obstacle = str(error)
            _event_loop.check_cancelled()
            self._check_processes()
            if time.monotonic() >= deadline:
                cause = _BLOCKED_LOOP if _event_loop.is_running() else ""
                raise WaitTimeout(f"{cause}{obstacle} The test waited for {limit} s.")

    def _check_processes(self) -> None:
        for process in list(self._processes):
            process._check()

    def create_topics(self, *names: str, partitions: int | None = None, config: dict[str, Any] | None = None) -> None:
        """Creates topics with up to three replicas, and waits until they have leaders."""
        for name in names:
            self._api.call("/topics/create", name=name, partitions=partitions, config=config)

    def preload_schema(self, subject: str, id: int, schema: str | Mapping[str, Any], *, type: str = "AVRO") -> None:
        """Registers an AVRO, JSON or PROTOBUF schema with a fixed id. The schema survives resets."""
        text = schema if isinstance(schema, str) else json.dumps(schema)
        self._api.call("/schemas/preload", subject=subject, id=id, type=type, schema=text)

    def produce(self, topic: str, records: Iterable[Any], *, duration: Duration = 0, subject: str | None = None) -> None:
        """Writes values or `Record`s exactly once. Data other than `str`, `bytes` and `None` is written as JSON.

        With a duration, returns immediately and spreads the records over that time. With a subject, each value is
        encoded with that subject's latest schema.
        """
        if isinstance(records, (str, bytes, Mapping, Record)):
            raise TypeError("pass a list of records, not a single value")
        encoded = [to_json(each, subject is not None) for each in records]
        duration_ms = milliseconds("duration", duration)
        self._api.call("/records/write", topic=topic, records=encoded, duration_ms=duration_ms, subject=subject)

    def records(self, topic: str, count: int = 0, *, timeout: Duration = 60) -> list[Record]:
        """Waits for at least `count` committed records, and returns all of them by partition and offset."""
        return [from_json(each) for each in self._wait("/records/read", timeout, topic=topic, count=count)["records"]]

    def fault(
        self,
        api: str | None = None,
        *,
        action: str | None = None,
        error: Any = None,
        delay: Duration | None = None,
        times: int | None = None,
        skip: int = 0,
        optional: bool = False,
        broker: Broker | int | None = None,
        **selectors: Any,
    ) -> Rule:
        """Adds a fault rule, such as `fault("Produce", topic="orders", error="NOT_ENOUGH_REPLICAS", times=2)`.

        The selectors are topic, partition, group, client_id and transactional_id. The actions are error, error_after,
        lose_response, disconnect, delay, hold and count. The error is a name, a code, or a client's exception class.
        """
        effect = {"action": action, "error": error_name(error), "delay_ms": milliseconds("delay", delay)}
        trigger = {"skip": skip or None, "times": times, "optional": optional or None}
        fields = {"api": api, "broker": getattr(broker, "id", broker), **selectors, **effect, **trigger}
        if "delay_ms" in selectors:
            raise TypeError("use delay, in seconds, instead of delay_ms")
        return Rule(self._api.call("/rules/add", **fields)["id"], self)

    def _find(self, **role: Any) -> Broker:
        return self.brokers[self._api.call("/brokers/find", **role)["id"] - 1]

    def leader_of(self, topic: str, partition: int = 0) -> Broker:
        """Returns a partition's leader. Waits for an election if the leader was killed or paused."""
        return self._find(leader_of=topic, partition=partition)

    def coordinator_of(self, group: str) -> Broker:
        """Returns a group's coordinator. The group need not exist."""
        return self._find(coordinator_of=group)

    def transaction_coordinator_of(self, transactional_id: str) -> Broker:
        """Returns a transaction's coordinator, once a transactional producer has started."""
        return self._find(transaction_coordinator_of=transactional_id)

    def controller(self) -> Broker:
        """Returns the active KRaft controller."""
        return self._find(controller=True)

    def move_leader(self, topic: str, partition: int = 0, *, to: Broker | None = None) -> Broker:
        """Elects another replica without stopping a broker, and returns the new leader."""
        moved = self._api.call("/leaders/move", topic=topic, partition=partition, to=getattr(to, "id", to))
        return self.brokers[moved["id"] - 1]

    def partition(self, side: Iterable[Broker], other_side: Iterable[Broker]) -> None:
        """Partitions the network between two sets of brokers. Clients can still reach all brokers."""
        self._api.call("/network/partition", side=[b.id for b in side], other_side=[b.id for b in other_side])

    def heal(self) -> None:
        """Ends all network partitions."""
        self._api.call("/network/heal")

    def expire_members(self, group: str, client_id: str | None = None) -> int:
        """Ends the sessions of all members, or of the members with a client id. Returns their number."""
        return self._api.call("/groups/expire", group=group, client_id=client_id)["expired"]

    def inject_faults(self, duration: Duration, seed: int | None = None) -> list[str]:
        """Injects random broker faults, and returns them. The seed repeats the schedule, but not the run."""
        return self._api.call("/faults/inject", duration_ms=milliseconds("duration", duration), seed=seed)["faults"]

    def await_stable(self, group: str, members: int | None = None, *, timeout: Duration = 60) -> None:
        """Waits until the group has finished rebalancing, with this many members or else at least one."""
        self._wait("/groups/wait-stable", timeout, group=group, members=members)

    def await_consumed(self, group: str, topic: str, *, timeout: Duration = 60) -> None:
        """Waits until all input has been written, and the group has committed every record in the topic."""
        self._wait("/groups/wait-consumed", timeout, group=group, topic=topic)

    def assert_pipeline(
        self,
        input: str,
        output: str | Sequence[str],
        *,
        checks: Sequence[str] = ("loss", "duplicates"),
        match: Match = "value",
        output_match: Match | None = None,
        timeout: Duration = 10,
    ) -> None:
        """Checks the output for loss, duplicates or order. Call `await_consumed` first.

        With several output topics, an input's output can be in any of them. Records are matched by "key", "value",
        "header:NAME", "json:PATH", or a function that returns a `Record`'s id, or `None` to ignore the record.
        """
        outputs = [output] if isinstance(output, str) else list(output)
        if input in outputs and output_match is None:
            raise ValueError("a pipeline check needs two different topics, or an output_match")
        output_match = match if output_match is None else output_match

        def ids() -> dict[str, Any]:
            # The outputs are read first, so that each of them has its input.
            return {
                **({"output_ids": self._ids(outputs, output_match)} if callable(output_match) else {}),
                **({"input_ids": self._ids([input], match)} if callable(match) else {}),
            }

        sources = {"match": match, "output_match": output_match}
        fields = {name: source for name, source in sources.items() if not callable(source)}
        self._wait("/pipeline/check", timeout, ids, input=input, output=outputs, checks=list(checks), **fields)

    def _ids(self, topics: Sequence[str], match: Callable[[Record], Any]) -> dict[str, str | None]:
        """Applies a match function to the records of some topics, and returns the ids by record position."""
        records: dict[str, Record] = {}
        for topic in topics:
            # A dead-letter topic may not exist until it gets a record.
            with suppress(ValueError):
                records.update({f"{topic}-{each.partition}@{each.offset}": each for each in self.records(topic)})
        return {position: id_text(match(record)) for position, record in records.items()}

    def process(
        self,
        command: Sequence[str | os.PathLike[str]],
        *,
        name: str | None = None,
        env: Mapping[str, Any] | None = None,
        cwd: str | os.PathLike[str] | None = None,
    ) -> Process:
        """Defines an application process, which gets KAFKA_BOOTSTRAP_SERVERS. It is not started yet.

        With a schema registry, it also gets SCHEMA_REGISTRY_URL.
        Values in `env` can be strings, numbers, booleans or paths. `None` removes a variable.
        """
        if os.name != "posix":
            raise SeedlogError("Application processes need POSIX signals. On Windows, run this test in WSL.")
        if isinstance(command, str):
            raise TypeError("pass the program and its arguments as a list")
        environment = {**os.environ, "KAFKA_BOOTSTRAP_SERVERS": self.bootstrap_servers, "PYTHONUNBUFFERED": "1"}
        if self.schema_registry_url:
            environment["SCHEMA_REGISTRY_URL"] = self.schema_registry_url
        variables = {**environment, **(env or {})}.items()
        environment = {key: environment_value(key, value) for key, value in variables if value is not None}
        name = name or f"process-{len(self._processes) + 1}"
        self._processes.append(Process(self, name, command, environment, cwd))
        return self._processes[-1]

    def report(self, failure: str = "", *, full: bool = False) -> str:
        """Returns the events that best explain a failure message, or all events of the test."""
        for process in list(self._processes):
            process._flush_output()
        return self._api.call("/report", failure=failure, full=full)["text"]

    def write_page(self, failure: str = "", *, title: str = "Test") -> Path:
        """Writes an HTML page with the test's events, records and offsets, which only this user can read.

        The folder is SEEDLOG_PAGE_DIR, or the temporary directory. `page_url` serves a fresh snapshot.
        """
        for process in list(self._processes):
            process._flush_output()
        html = self._api.call("/report/page", failure=failure, title=title)["html"]
        folder = os.path.abspath(os.environ.get("SEEDLOG_PAGE_DIR") or tempfile.gettempdir())
        os.makedirs(folder, exist_ok=True)
        descriptor, path = tempfile.mkstemp(".html", "seedlog-" + re.sub(r"\W+", "-", title)[:80] + "-", folder)
        with open(descriptor, "w", encoding="utf-8") as file:
            file.write(html)
        return Path(path)

    def verify(self) -> None:
        """Fails if a process has crashed, or a rule has never fired. The pytest plugin calls this after each test."""
        self._check_processes()
        self._api.call("/rules/verify")

    def _end_processes(self) -> None:
        while self._processes:
            self._processes.pop()._end()

    def reset(self) -> None:
        """Kills all processes, and removes all topics, groups, transactions, ACLs, rules and faults."""
        self._end_processes()
        self._api.call("/reset")

    def close(self) -> None:
        """Kills all processes and brokers, and deletes the brokers' data."""
        self._end_processes()
        self._api.close()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()
