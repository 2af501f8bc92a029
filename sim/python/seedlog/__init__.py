"""A Kafka-compatible test cluster with fault injection. With pytest, use the `kafka` fixture."""

from ._api import SeedlogError, WaitTimeout
from ._cluster import Broker, Cluster, Record, Rule
from ._process import Process

__all__ = ["Broker", "Cluster", "Process", "Record", "Rule", "SeedlogError", "WaitTimeout"]
