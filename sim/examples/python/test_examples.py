import sys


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
