"""The worst combinations of the overload sweep. All requests are valid, but the node cannot keep up with them."""
import collections
import contextlib
import functools
import os
import random
import subprocess
import time

import attacks
import tenant
from protocol import (CREATE_TOPICS, METADATA, TOPIC, array, batch, call, frame, log_in, pack, produce, produced,
                      read_response, string)

DESCRIBE_TOPIC_PARTITIONS = 75
HOT_TOPIC, WIDE_TOPIC = 'tenant-hot', 'tenant-wide'
WIDE_PARTITIONS = 1_500
PRODUCERS = 400
SLOW_PIECES, PIECE_SECONDS = 10, 0.2
CONNECTIONS_PER_FLOOD = 20
TIMEOUT_SECONDS = 10
NO_ERROR = pack('hh', 0, -1)
ALL_TOPICS = frame(METADATA, 4, pack('ib', -1, 0))
ALL_PARTITIONS = frame(DESCRIBE_TOPIC_PARTITIONS, 0, b'\0' + tenant.compact_structs([]) + pack('ibb', 2_000, -1, 0))
DRY_RUN = frame(CREATE_TOPICS, 2, array(string('tenant-dry-%d' % number) + pack('ihii', 10, 1, 0, 0)
                                        for number in range(100)) + pack('ib', 30_000, 1))

# The responses that were read, by API. Without them, a malformed request could pass as a flood.
responses = collections.Counter(Produce=0, Metadata=0, DescribeTopicPartitions=0, CreateTopics=0,
                                IncrementalAlterConfigs=0)


def create_topics(listener):
    with log_in(listener.socket(60), 'admin') as connection:
        tenant.create_topic(connection, HOT_TOPIC, 1, {})
        tenant.create_topic(connection, WIDE_TOPIC, WIDE_PARTITIONS, {})


def warm_up(listener):
    """A shard allocates an API's histograms on first use, which must not count as growth."""
    with contextlib.ExitStack() as connections:
        for _ in range(tenant.SHARDS):
            connection = log_in(connections.enter_context(listener.socket(60)), tenant.USER)
            call(connection, ALL_PARTITIONS)
            call(connection, DRY_RUN)


def connect(attacker, user):
    connection = attacker.anonymous()
    connection.settimeout(TIMEOUT_SECONDS)
    return log_in(connection, user)


def slow_producer(request, attacker):
    """Takes two seconds to send a batch. One attempt in three disconnects without waiting for the response."""
    with connect(attacker, tenant.USER) as connection:
        piece_bytes = len(request) // SLOW_PIECES + 1
        for start in range(0, len(request), piece_bytes):
            time.sleep(PIECE_SECONDS)
            connection.sendall(request[start:start + piece_bytes])
        if random.randrange(3) and produced(read_response(connection), HOT_TOPIC)[0] == 0:
            responses['Produce'] += 1


def pipeline(api, user, request, depth, attacker):
    """Pipelines a request, and disconnects after reading none, a few or all of the responses."""
    with connect(attacker, user) as connection:
        connection.sendall(request * depth)
        for _ in range(random.choice([0, 3, depth, depth])):
            if attacker.stopped.is_set():
                break
            read_response(connection)
            responses[api] += 1


def change_metadata(attacker):
    with connect(attacker, 'admin') as connection:
        while not attacker.stopped.wait(0.02):
            change = string('retention.ms') + b'\0' + string(str(random.randrange(10 ** 8, 10 ** 9)))
            response = call(connection, frame(tenant.INCREMENTAL_ALTER_CONFIGS, 0, array([
                pack('b', TOPIC) + string(HOT_TOPIC) + array([change])]) + b'\0'))
            responses['IncrementalAlterConfigs'] += response[8:12] == NO_ERROR


def attackers(listener, stopped):
    floods = [('CreateTopics', tenant.USER, DRY_RUN, 20)]
    # The tenant gets large responses. The other user may describe almost nothing.
    for user in (tenant.USER, attacks.USER):
        floods += [('Metadata', user, ALL_TOPICS, 500), ('DescribeTopicPartitions', user, ALL_PARTITIONS, 500)]
    producer = functools.partial(slow_producer, memoryview(produce(HOT_TOPIC, 0, batch(900_000))))
    return ([attacks.Attacker(listener, change_metadata, 0.1, 0, stopped)]
            + [attacks.Attacker(listener, functools.partial(pipeline, *flood), 0.1, 0, stopped)
               for flood in floods * CONNECTIONS_PER_FLOOD]
            + [attacks.Attacker(listener, producer, random.random(), 0, stopped) for _ in range(PRODUCERS)])


@contextlib.contextmanager
def busy_cores():
    """Runs a busy loop for each core, so that shards fall behind. The loops also end if this process is killed."""
    loops = [subprocess.Popen(['sh', '-c', 'while kill -0 %d 2>/dev/null; do :; done' % os.getpid()])
             for _ in os.sched_getaffinity(0)]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()
