"""The pytest plugin. Each pytest process starts one cluster, when a test first needs it."""

from contextlib import suppress

import pytest

from . import Cluster, SeedlogError

__tracebackhide__ = True

_CLUSTER = pytest.StashKey[Cluster]()


def pytest_addoption(parser):
    parser.addoption("--kafka-full-report", action="store_true", help="show all Kafka events of a failed test")


@pytest.fixture(scope="session")
def kafka_options():
    """The keyword arguments for seedlog.Cluster. Override this fixture in conftest.py, with session scope."""
    return {}


@pytest.fixture(scope="session")
def _kafka_cluster(kafka_options):
    with Cluster(**kafka_options) as cluster:
        yield cluster


@pytest.fixture
def kafka(_kafka_cluster, request):
    """A seedlog.Cluster, which is reset after the test."""
    request.node.stash[_CLUSTER] = _kafka_cluster
    yield _kafka_cluster
    _kafka_cluster.reset()


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item):
    """Runs only if the test function has passed."""
    if _CLUSTER in item.stash:
        item.stash[_CLUSTER].verify()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item, call):
    report = (yield).get_result()
    if report.failed and call.excinfo and call.when != "teardown" and _CLUSTER in item.stash:
        full = item.config.getoption("kafka_full_report")
        with suppress(SeedlogError):
            text = item.stash[_CLUSTER].report(str(call.excinfo.value)[:10_000], full=full)
            report.sections.append(("Kafka events" if full else "Kafka events (all: --kafka-full-report)", text))
