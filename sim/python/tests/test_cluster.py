"""Tests the installed package. Run this with `ci/sim/test-cluster.sh packages`."""

import json
import os
import re
import socket
import subprocess
import sys
import time
from contextlib import closing
from datetime import timedelta

import pytest
from confluent_kafka import Consumer, KafkaError, Producer
from seedlog import Cluster, Record, SeedlogError

pytest_plugins = ["pytester"]

SENDER = """
import os, confluent_kafka
producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
producer.produce("orders", "held")
producer.flush()
"""


def until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def test_records_keep_their_data(kafka):
    kafka.produce("orders", [Record(b"\xff", "é", {"trace": b"\xfe"}, timestamp=5), None, {"id": 7}])
    first, *others = kafka.records("orders")
    assert first == Record(b"\xff", "é".encode(), [("trace", b"\xfe")], 0, 0, 5)
    assert [record.value for record in others] == [None, b'{"id": 7}']


def test_headers_keep_their_order_and_repeats(kafka):
    kafka.produce("orders", [Record("v", headers=[("b", "1"), (b"a", None), ("b", b"2")])])
    assert kafka.records("orders")[0].headers == [("b", b"1"), ("a", None), ("b", b"2")]


def test_common_argument_types_are_accepted(kafka, tmp_path):
    kafka.fault("Produce", error=KafkaError.NOT_ENOUGH_REPLICAS)
    kafka.fault("Produce", error=type("NotLeaderForPartitionError", (Exception,), {"errno": 6}))
    kafka.fault("Produce", delay=timedelta(milliseconds=5))
    assert kafka.process([sys.executable, "-c", SENDER]).start().wait(timeout=timedelta(minutes=1)) == 0
    assert "injected NOT_ENOUGH_REPLICAS" in kafka.report(full=True)
    script = f'test "$PORT $DEBUG $DATA ${{HOME-unset}}" = "8080 true {tmp_path} unset"'
    environment = {"PORT": 8080, "DEBUG": True, "DATA": tmp_path, "HOME": None}
    assert kafka.process(["sh", "-c", script], env=environment).start().wait() == 0


def test_wrong_argument_types_are_explained(kafka):
    for message, call in {
        "delay must be a number of seconds or a timedelta": lambda: kafka.fault("Produce", delay="1s"),
        "timeout must be a number": lambda: kafka.records("orders", timeout="1s"),
        "variable HOSTS must be": lambda: kafka.process(["true"], env={"HOSTS": []}),
        "inside a client": lambda: kafka.fault("Produce", error=KafkaError(KafkaError._TIMED_OUT)),
        "ambiguous": lambda: kafka.produce("orders", [{"key": "k", "value": "v"}]),
        "pairs": lambda: kafka.produce("orders", [Record("v", headers=("id", "42"))]),
    }.items():
        with pytest.raises((TypeError, ValueError), match=message):
            call()


def test_a_pipeline_check_matches_by_function_in_several_topics(kafka):
    def check(timeout):
        options = {"match": lambda record: json.loads(record.value)["id"], "output_match": lambda record: record.key}
        kafka.assert_pipeline("orders", ["out", "dead"], timeout=timeout, **options)

    kafka.create_topics("out")
    kafka.produce("out", [Record("shipped", key="1")])
    kafka.produce("orders", [{"id": 1}, {"id": 2}])
    with pytest.raises(AssertionError, match="input 2 .* no output in out or dead"):
        check(timeout=0)
    kafka.create_topics("dead")
    kafka.produce("dead", [Record("rejected", key="2")], duration=0.5)
    check(timeout=60)


@pytest.mark.parametrize("codec", ["gzip", "snappy", "lz4", "zstd"])
def test_a_reset_removes_an_open_transaction(kafka, codec):
    producer = Producer({"bootstrap.servers": kafka.bootstrap_servers, "transactional.id": "t", "compression.type": codec})
    ends = kafka.fault("EndTxn", transactional_id="t", action="count")
    producer.init_transactions()
    for end in (producer.abort_transaction, producer.commit_transaction, producer.flush):
        producer.begin_transaction()
        producer.produce("orders", end.__name__ * 99)
        producer.flush()
        end()
    assert [record.value for record in kafka.records("orders", count=1)] == [b"commit_transaction" * 99]
    assert ends.fired >= 2 and kafka.transaction_coordinator_of("t") in kafka.brokers


@pytest.mark.parametrize("fault", ["kill", "stop", "pause", "isolate", "partition"])
def test_a_leader_fails_over(kafka, fault):
    leader = kafka.move_leader("orders", to=kafka.controller())
    kafka.produce("orders", ["before"])
    if fault == "partition":
        kafka.partition([leader], set(kafka.brokers) - {leader})
    else:
        getattr(leader, fault)()
    kafka.produce("orders", ["after"])
    assert kafka.leader_of("orders") != leader
    assert [record.value for record in kafka.records("orders")] == [b"before", b"after"]


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_an_expired_member_loses_its_partitions(kafka, protocol):
    config = {"bootstrap.servers": kafka.bootstrap_servers, "group.id": "g", "group.protocol": protocol}
    lost = []
    with closing(Consumer(config)) as consumer:
        consumer.subscribe(["orders"], on_assign=lambda *_: None, on_lost=lambda _, partitions: lost.extend(partitions))
        until(lambda: consumer.poll(0) or consumer.assignment())
        kafka.await_stable("g", members=1)
        assert kafka.expire_members("g", client_id="rdkafka") == 1
        until(lambda: consumer.poll(0) or lost)


def test_a_pause_holds_the_request_and_a_kill_discards_it(kafka):
    sender = kafka.process([sys.executable, "-c", SENDER])
    sender.run_until("Produce").kill().run_until("Produce").pause()
    kafka.produce("orders", ["first"])
    assert sender.resume().wait() == 0
    assert [record.value for record in kafka.records("orders")] == [b"first", b"held"]


def test_a_reset_discards_a_request_that_is_never_released(kafka):
    kafka.process([sys.executable, "-c", SENDER]).run_until("Produce").pause()
    kafka.reset()
    kafka.produce("orders", ["first"])
    assert [record.value for record in kafka.records("orders")] == [b"first"]


@pytest.mark.parametrize("settings", [{"acks": 1}, {"transactional.id": "t"}])
def test_an_acknowledged_record_is_visible_immediately(kafka, settings):
    producer = Producer({"bootstrap.servers": kafka.bootstrap_servers, **settings})
    is_transactional = "transactional.id" in settings
    if is_transactional:
        producer.init_transactions()
    for count in range(1, 30):
        if is_transactional:
            producer.begin_transaction()
        producer.produce("orders", "x")
        producer.commit_transaction() if is_transactional else producer.flush()
        assert len(kafka.records("orders")) == count


def test_a_reset_succeeds_while_a_client_is_sending(kafka):
    script = SENDER + "while True: producer.produce('orders', 'x'); producer.flush(0.02)"
    environment = {**os.environ, "KAFKA_BOOTSTRAP_SERVERS": kafka.bootstrap_servers}
    with subprocess.Popen([sys.executable, "-c", script], env=environment) as sender:
        try:
            kafka.records("orders", 5)
            kafka.reset()
        finally:
            sender.kill()


def test_output_precedes_the_kill_and_stays_in_its_test(kafka, tmp_path):
    talker = kafka.process(["sh", "-c", "seq 3000; touch printed; sleep 999"], name="talker", cwd=tmp_path).start()
    until((tmp_path / "printed").exists)
    talker.kill()
    events = [line.split()[2] for line in kafka.report(full=True).splitlines() if " talker " in line]
    assert events == ["started", *map(str, range(1, 3001)), "killed"]
    kafka.process(["yes"], name="talker").start()
    until(lambda: "lines were dropped" in kafka.report(full=True))
    kafka.reset()
    assert "talker" not in kafka.report(full=True)


def test_a_crash_shows_a_cause_that_later_output_has_displaced(kafka):
    crash = kafka.process(["sh", "-c", "echo KeyError: price; seq 50; exit 1"])
    with pytest.raises(AssertionError, match="(?s)status 1.*KeyError: price.*31 earlier lines"):
        crash.run_until("commit", optional=True)


def test_an_injected_error_without_a_response_closes_the_connection(kafka):
    kafka.fault("Produce", error="NOT_ENOUGH_REPLICAS")
    producer = Producer({"bootstrap.servers": kafka.bootstrap_servers, "acks": 0})
    producer.produce("orders", "order-7", key="k")
    producer.flush()
    until(lambda: "injected" in kafka.report())
    assert re.search(r"loses the connection.* \[orders: k=order-7]", kafka.report())


def test_a_port_in_use_is_reported():
    with socket.create_server(("127.0.0.1", 0)) as taken, pytest.raises(SeedlogError, match="already in use"):
        Cluster(brokers=1, ports=[taken.getsockname()[1]])


def test_a_rule_that_never_fires_fails_the_test_with_a_report(pytester):
    pytester.makepyfile("def test_it(kafka): kafka.brokers[0].pause(); kafka.fault('Produce', action='hold')")
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(failed=1)
    result.stdout.fnmatch_lines(["*has never fired*", "*Kafka events*", "*broker-1*paused"])


def test_tests_can_share_the_state_of_the_cluster(pytester):
    pytester.makepyfile("""
        import pytest

        @pytest.fixture(scope="module")
        def topic(kafka_session):
            kafka_session.create_topics("shared")

        def test_a_session_fixture_prevents_the_reset(topic, kafka): kafka.produce("shared", ["a"])
        @pytest.mark.kafka(reset=False)
        def test_the_marker_prevents_the_reset(kafka): kafka.produce("shared", ["b"])
        def test_the_state_remains(kafka_session): assert len(kafka_session.records("shared")) == 2
        def test_a_failure_has_a_report(kafka_session): kafka_session.move_leader("shared"); assert False
        def test_other_tests_start_clean(kafka): kafka.create_topics("shared")
    """)
    result = pytester.runpytest_subprocess("--strict-markers")
    result.assert_outcomes(passed=4, failed=1)
    result.stdout.fnmatch_lines(["*Kafka events*", "*moves the leader of shared-0*"])
    pytester.runpytest_subprocess("-o", "kafka_reset=false").stdout.fnmatch_lines(["*'shared' already exists*"])


def test_a_killed_runner_leaves_nothing_behind(tmp_path):
    script = "import seedlog, os; c = seedlog.Cluster(); c.process(['sleep', '999']).start().pause(); os.kill(0, 9)"
    environment = {**os.environ, "SEEDLOG_OPTS": f"-Djava.io.tmpdir={tmp_path}"}
    assert subprocess.run([sys.executable, "-c", script], env=environment, start_new_session=True).returncode == -9
    until(lambda: not subprocess.run(f"grep -ls {tmp_path} /proc/*/environ", shell=True, capture_output=True).stdout)
    assert not list(tmp_path.iterdir())
