import pytest


@pytest.fixture(scope="session")
def kafka_options():
    return {"topics": ["orders"], "config": {"seedlog.shards": 2}}
