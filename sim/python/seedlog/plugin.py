"""The pytest plugin. Each pytest process starts one cluster, when a test first needs it."""

from contextlib import suppress

import pytest

from . import AsyncCluster, Cluster, SeedlogError

__tracebackhide__ = True

_CLUSTER = pytest.StashKey[Cluster]()
# Set on a test that has the cluster to itself, and is therefore verified.
_IS_ISOLATED = pytest.StashKey[bool]()
# Set on the configuration while the cluster may contain the state of earlier tests.
_NEEDS_RESET = pytest.StashKey[bool]()


def pytest_addoption(parser):
    parser.addoption("--kafka-full-report", action="store_true", help="show all Kafka events of a failed test")
    parser.addini("kafka_reset", "verify and reset the Kafka cluster after each test", type="bool", default=True)


def pytest_configure(config):
    config.addinivalue_line("markers", "kafka(reset): whether to verify and reset the Kafka cluster after the test")


@pytest.fixture(scope="session")
def kafka_options():
    """The keyword arguments for seedlog.Cluster. Override this fixture in conftest.py, with session scope."""
    return {}


@pytest.fixture(scope="session")
def _kafka_cluster(kafka_options):
    with Cluster(**kafka_options) as cluster:
        yield cluster


@pytest.fixture(scope="session")
def kafka_session(_kafka_cluster):
    """The seedlog.Cluster, for fixtures with a class, module or session scope. Tests that use it are not reset."""
    return _kafka_cluster


def _wants_reset(request):
    default = request.config.getini("kafka_reset") and "kafka_session" not in request.fixturenames
    marker = request.node.get_closest_marker("kafka")
    return marker.kwargs.get("reset", default) if marker else default


@pytest.fixture
def kafka(_kafka_cluster, request):
    """A seedlog.Cluster, which is verified and reset after the test."""
    is_isolated = request.node.stash[_IS_ISOLATED] = _wants_reset(request)
    request.node.stash[_CLUSTER] = _kafka_cluster
    if is_isolated and request.config.stash.get(_NEEDS_RESET, False):
        _kafka_cluster.reset()
    request.config.stash[_NEEDS_RESET] = True
    yield _kafka_cluster
    if is_isolated:
        _kafka_cluster.reset()
        request.config.stash[_NEEDS_RESET] = False


@pytest.fixture
def async_kafka(kafka):
    """The `kafka` fixture as a seedlog.AsyncCluster. It is not bound to an event loop, so any async plugin works."""
    return AsyncCluster(kafka)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item):
    """Runs only if the test function has passed."""
    if item.stash.get(_IS_ISOLATED, False):
        item.stash[_CLUSTER].verify()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item, call):
    report = (yield).get_result()
    fixtures = getattr(item, "funcargs", None) or {}
    if call.when == "setup" and "kafka_session" in getattr(item, "fixturenames", ()):
        item.config.stash[_NEEDS_RESET] = True
        if "kafka_session" in fixtures:
            item.stash[_CLUSTER] = fixtures["kafka_session"]
    if report.failed and call.excinfo and call.when != "teardown" and _CLUSTER in item.stash:
        full = item.config.getoption("kafka_full_report")
        with suppress(SeedlogError):
            cluster, failure = item.stash[_CLUSTER], str(call.excinfo.value)[:10_000]
            text = cluster.report(failure, full=full)
            try:
                text += f"\npage: {cluster.write_page(failure, title=item.name)}"
            except (OSError, AssertionError) as error:
                text += f"\nFailed to write the page: {error}"
            report.sections.append(("Kafka events" if full else "Kafka events (all: --kafka-full-report)", text))
