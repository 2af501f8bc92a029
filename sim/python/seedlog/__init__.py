"""A Kafka-compatible test cluster with fault injection. With pytest, use the `kafka` fixture."""

from ._cluster import Broker, Cluster, Record, Rule
from ._errors import SeedlogError, WaitTimeout
from ._process import Process

__all__ = ["Broker", "Cluster", "Process", "Record", "Rule", "SeedlogError", "WaitTimeout"]
