import sqlite3
import sys
from contextlib import closing


def test_every_order_is_shipped_once(kafka):
    kafka.create_topics("orders", "shipments")
    kafka.produce("orders", [f"order-{i}" for i in range(12)])
    service = kafka.process([sys.executable, "shipping.py"], name="shipping")
    service.run_until("commit", skip=8).kill()
    kafka.expire_members("shipping")
    service.start()
    kafka.await_consumed("shipping", "orders")
    kafka.assert_pipeline("orders", "shipments")


def test_every_payment_gets_a_receipt(kafka):
    kafka.create_topics("payments", "receipts")
    kafka.produce("payments", [{"id": f"payment-{i}", "cents": 100 * i} for i in range(12)])
    service = kafka.process([sys.executable, "receipts.py"], name="receipts")
    service.run_until("Produce", topic="receipts", skip=3).kill()
    kafka.expire_members("receipts")
    service.start()
    kafka.await_consumed("receipts", "payments")
    kafka.assert_pipeline("payments", "receipts", match="json:id", output_match="key", checks=["loss"], timeout=1)


def test_the_audit_survives_a_rebalance(kafka):
    kafka.create_topics("logins")
    kafka.produce("logins", [f"user-{i}" for i in range(12)])
    kafka.fault("OffsetCommit", group="audit", error="REBALANCE_IN_PROGRESS", skip=3)
    kafka.process([sys.executable, "audit.py"], name="audit").start()
    kafka.await_consumed("audit", "logins")


def test_a_repeated_outbox_event_keeps_its_id(kafka, tmp_path):
    with closing(sqlite3.connect(tmp_path / "shop.db")) as database, database:
        database.execute("CREATE TABLE outbox (id INTEGER PRIMARY KEY AUTOINCREMENT, event TEXT)")
        database.execute("INSERT INTO outbox (event) VALUES ('order-1 was placed')")
    kafka.create_topics("events")
    relay = kafka.process([sys.executable, "relay.py"], name="relay", env={"DATABASE": tmp_path / "shop.db"})
    write = kafka.fault("Produce", topic="events", action="hold")
    relay.start()
    write.wait()
    relay.kill()
    write.release()
    relay.start().wait()
    first, second = kafka.records("events", count=2)
    assert first.key == second.key
