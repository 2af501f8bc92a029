"""Runs each client's consumer, producer and transactions through random faults and retriable errors.

The applications are in sim/examples and applications/. They exit after an error that their client does not retry, and
are restarted. Run this with `ci/sim/test-cluster.sh clients`.
"""

import os
import random
import sys
from pathlib import Path

import pytest
from seedlog import Record

BUILT = Path(os.environ["EXAMPLES"])
PYTHON = Path(__file__).parents[3] / "sim/examples/python"
OWN = Path(__file__).parent / "applications"
AIOKAFKA = [os.environ["CLIENTS_PYTHON"], OWN / "aiokafka_shipping.py"]
SUPERVISOR = ["sh", "-c", 'while true; do "$@"; echo "exited with status $?"; sleep 0.5; done', "-"]
EXACTLY_ONCE = ["loss", "duplicates", "order"]
APPLICATIONS = {
    "python-idempotent": ([sys.executable, PYTHON / "faulty/shipping.py"], ["loss", "order"]),
    # Debian's librdkafka 2.0.2 predates a hang in send_offsets_to_transaction; see specs/testing/bugs-found.md.
    "python-transactional": (["/usr/bin/python3", PYTHON / "fixed/shipping.py"], EXACTLY_ONCE),
    "aiokafka-idempotent": (AIOKAFKA, ["loss", "order"]),
    "aiokafka-transactional": ([*AIOKAFKA, "transactional"], EXACTLY_ONCE),
    # Transactions hang after any TxnOffsetCommit error; see specs/testing/bugs-found.md.
    "kafka-python-idempotent": ([os.environ["CLIENTS_PYTHON"], OWN / "kafka_python_shipping.py"], ["loss", "order"]),
    # This client is built with librdkafka 2.14, whose transactions can hang.
    "confluent-node-idempotent": (["node", OWN / "confluent-shipping.js"], ["loss", "order"]),
    "kafkajs-plain": (["node", BUILT / "node/faulty.js"], ["loss", "order"]),
    "kafkajs-transactional": (["node", BUILT / "node/fixed.js"], EXACTLY_ONCE),
    # Debian's Sarama has no transactions.
    "sarama": ([BUILT / "shipping"], ["loss", "order"]),
}
COORDINATOR_APIS = "OffsetCommit Heartbeat AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn".split()
# Only combinations that a Kafka broker can produce.
ERRORS = [
    ("Produce", "error", "NOT_ENOUGH_REPLICAS"),
    ("Produce", "error", "NOT_LEADER_OR_FOLLOWER"),
    ("Produce", "error_after", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"),
    ("Produce", "error_after", "REQUEST_TIMED_OUT"),
    ("Fetch", "error", "NOT_LEADER_OR_FOLLOWER"),
    ("Fetch", "error", "KAFKA_STORAGE_ERROR"),
    *[(api, "error", "COORDINATOR_NOT_AVAILABLE") for api in COORDINATOR_APIS],
    *[(api, "error_after", "NOT_COORDINATOR") for api in COORDINATOR_APIS],
]


@pytest.mark.parametrize("name", APPLICATIONS)
@pytest.mark.parametrize("seed", range(1, int(os.environ["SEEDS"]) + 1))
def test_client(kafka, name, seed):
    command, checks = APPLICATIONS[name]
    kafka.create_topics("orders", "shipments")
    choices = random.Random(seed)
    for api, action, error in choices.sample(ERRORS, 8):
        kafka.fault(api, action=action, error=error, skip=choices.randrange(20), optional=True)
    kafka.process([*SUPERVISOR, *command], name="service", env={"PYTHONPATH": str(PYTHON)}).start()
    kafka.produce("orders", [Record(f"order-{i}", key="customer") for i in range(60)], duration=15)
    kafka.inject_faults(15, seed=seed)
    kafka.await_consumed("shipping", "orders", timeout=240)
    kafka.assert_pipeline("orders", "shipments", checks=checks)
