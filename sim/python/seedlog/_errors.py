"""The package's exceptions."""


class SeedlogError(Exception):
    """The cluster failed to start, or has stopped working."""


class WaitTimeout(AssertionError):
    """An awaited condition did not become true in time."""
