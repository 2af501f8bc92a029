import sys
from pathlib import Path

import pytest

ORDER = {"type": "record", "name": "Order", "fields": [{"name": "item", "type": "string"}]}


@pytest.fixture(scope="session")
def kafka_options():
    return {"topics": ["orders", "shipments"], "schema_registry": True}


@pytest.mark.parametrize("version", ["faulty", "fixed"])
def test_no_order_is_lost_while_the_registry_is_down(kafka, version):
    kafka.preload_schema("orders-value", 1, ORDER)
    kafka.produce("orders", [{"item": f"item-{i}"} for i in range(5)], subject="orders-value")
    kafka.fault("SchemaRegistry", error=503, times=2)
    kafka.process([sys.executable, Path(__file__).parent / version / "shipping.py"], name="shipping").start()
    kafka.await_consumed("shipping", "orders")
    kafka.assert_pipeline("orders", "shipments", match="json:item", output_match="value", timeout=1)
