"""A Kafka-compatible test cluster with fault injection. With pytest, use the `kafka` or `async_kafka` fixture."""

from ._async import AsyncBroker, AsyncCluster, AsyncProcess, AsyncRule
from ._cluster import Broker, Cluster, Rule
from ._errors import SeedlogError, WaitTimeout
from ._process import Process
from ._records import Record

__all__ = [
    "AsyncBroker",
    "AsyncCluster",
    "AsyncProcess",
    "AsyncRule",
    "Broker",
    "Cluster",
    "Process",
    "Record",
    "Rule",
    "SeedlogError",
    "WaitTimeout",
]
