from pathlib import Path

import pytest

HERE = Path(__file__).parent


@pytest.fixture(autouse=True, params=["faulty", "fixed"])
def version(request, monkeypatch):
    """Runs each test against both versions of its application. The faulty version fails."""
    monkeypatch.chdir(HERE / request.param)
    monkeypatch.setenv("PYTHONPATH", str(HERE))
