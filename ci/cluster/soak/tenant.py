"""A tenant that has every permission on its own prefix, and combines the most expensive inputs of the size sweep.

As a program, it takes the node's port and checks that the node still processes the tenant's records.
"""
import gzip
import itertools
import struct
import sys
import time

from protocol import (CREATE_ACLS, CREATE_TOPICS, METADATA, TOPIC, Listener, array, batch_of, call, fetch, frame, log_in,
                      pack, produce, string, unsigned_varint, varint)

USER = QUEUE = 'tenant'
DEAD_LETTERS = 'dlq.tenant'
SHARDS = 8
WIDE_PARTITIONS = 500
OFFSET_COMMIT, FIND_COORDINATOR, LIST_GROUPS, INCREMENTAL_ALTER_CONFIGS = 8, 10, 16, 44
SHARE_FETCH, SHARE_ACKNOWLEDGE, ALTER_SHARE_GROUP_OFFSETS = 78, 79, 91
GROUP, GROUP_CONFIG, ALL_OPERATIONS, ALLOW, PREFIXED, REJECT = 3, 32, 2, 3, 4, 3
GZIP, ZSTD = 1, 4


def record_start(value_mib):
    """The fields before the value of a record that has an empty key and no headers."""
    fields = bytes(4) + varint(value_mib << 20)
    return varint(len(fields) + (value_mib << 20) + 1) + fields


def zstd_bomb(value_mib, window_log):
    """A batch of a few kilobytes. Its record has a value of zeros, encoded as run-length blocks (RFC 8878)."""
    def block(flags, size, content):
        return (size << 3 | flags).to_bytes(3, 'little') + content
    start = record_start(value_mib)
    return batch_of(struct.pack('<IBB', 0xFD2FB528, 0, window_log - 10 << 3) + block(0, len(start), start)
                    + block(2, 1 << 17, b'\0') * (8 * value_mib) + block(1, 1, b'\0'), ZSTD)


# The C library's allocator treats buffers below 32 MiB differently from larger buffers.
BOMBS = [(QUEUE, zstd_bomb(127, 27)), ('tenant-compacted', zstd_bomb(20, 24)),
         ('tenant-recompressed', batch_of(gzip.compress(record_start(4) + bytes((4 << 20) + 1)), GZIP))]


def compact_string(text):
    return unsigned_varint(len(text) + 1) + text.encode()


def compact_structs(items):
    items = list(items)
    return unsigned_varint(len(items) + 1) + b''.join(item + b'\0' for item in items)


def call_flexible(connection, api, version, body):
    return call(connection, frame(api, version, b'\0' + body + b'\0'))[1:]


def wait_until(what, condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, 'timed out waiting until ' + what
        time.sleep(0.2)


def create_topic(connection, name, partitions, configs):
    topic = string(name) + pack('ihi', partitions, 1, 0) + array(string(k) + string(v) for k, v in configs.items())
    response = call(connection, frame(CREATE_TOPICS, 2, array([topic]) + pack('ib', 30_000, 0)))
    assert response.endswith(pack('hh', 0, -1)), 'failed to create %s: %r' % (name, response[:300])


def store_large_state(listener):
    with log_in(listener.socket(30), 'admin') as admin:
        call(admin, frame(CREATE_ACLS, 1, array(
            pack('b', kind) + string(prefix) + pack('b', PREFIXED) + string('User:' + USER) + string('*')
            + pack('bb', ALL_OPERATIONS, ALLOW) for kind in (TOPIC, GROUP) for prefix in (USER, DEAD_LETTERS))))
    with log_in(listener.socket(30), USER) as connection:
        wait_until('groups have a coordinator',
                   lambda: call(connection, frame(FIND_COORDINATOR, 0, string(USER)))[:2] == bytes(2))
        create_topics(connection)
        call(connection, frame(INCREMENTAL_ALTER_CONFIGS, 0, array([pack('b', GROUP_CONFIG) + string(USER) + array(
            string('errors.deadletterqueue.' + key) + b'\0' + string(value)
            for key, value in (('topic.name', DEAD_LETTERS), ('copy.record.enable', 'true')))]) + b'\0'))
        for (topic, bomb), partition in itertools.product(BOMBS, range(SHARDS)):
            call(connection, produce(topic, partition, bomb))
        reject_bombs(connection)
        # Quotes double the size of a metric label.
        for number in range(500):
            group = ('%s-%d' % (USER, number)).ljust(32_000, '"')
            call(connection, frame(OFFSET_COMMIT, 5, string(group) + pack('i', -1) + string('') + array([
                string(QUEUE) + array([pack('iq', 0, 0) + string('')])])))
        listed_bytes = len(call(connection, frame(LIST_GROUPS, 0, b'')))
        assert listed_bytes > 1 << 20, 'the group listing has only %d bytes' % listed_bytes


def create_topics(connection):
    replicas = ','.join('%d:1' % partition for partition in range(4_800))
    create_topic(connection, 'tenant-tiered', WIDE_PARTITIONS, {
        'remote.storage.enable': 'true', 'segment.ms': '1000'.zfill(1_024),
        'leader.replication.throttled.replicas': replicas, 'follower.replication.throttled.replicas': replicas})
    create_topic(connection, 'tenant-compacted', SHARDS, {'cleanup.policy': 'compact', 'max.compaction.lag.ms': '1000'})
    create_topic(connection, 'tenant-recompressed', SHARDS, {'compression.type': 'zstd', 'compression.zstd.level': '22'})
    create_topic(connection, DEAD_LETTERS, 1, {'errors.deadletterqueue.group.enable': 'true'})
    create_topic(connection, QUEUE, SHARDS, {})


def dead_letter_count(connection):
    """The high watermark in the response to a fetch."""
    response = call(connection, fetch(DEAD_LETTERS, [0]))
    return struct.unpack_from('>q', response, response.index(DEAD_LETTERS.encode()) + len(DEAD_LETTERS) + 10)[0]


def reject_bombs(connection):
    """Rewinds a share group, and rejects the first record of each partition until all of them have dead letters."""
    wait_until('the dead-letter topic has a leader', lambda: dead_letter_count(connection) >= 0)
    expected = dead_letter_count(connection) + SHARDS
    metadata = call_flexible(connection, METADATA, 12, compact_structs([bytes(16) + compact_string(QUEUE)]) + bytes(2))
    topic_id = bytes(metadata.split(compact_string(QUEUE))[1][:16])
    rewind = compact_string(USER) + compact_structs([compact_string(QUEUE) + compact_structs(
        pack('iq', partition, 0) for partition in range(SHARDS))])
    wait_until('the share group is rewound',
               lambda: call_flexible(connection, ALTER_SHARE_GROUP_OFFSETS, 0, rewind)[4:6] == bytes(2))

    def topics(acknowledgements):
        return compact_structs([topic_id + compact_structs(
            pack('i', partition) + compact_structs(acknowledgements) for partition in range(SHARDS))])

    def poll_and_reject():
        member = compact_string(USER) + compact_string('member')
        call_flexible(connection, SHARE_FETCH, 1,
                      member + pack('6i', 0, 500, 1, 50 << 20, 500, 500) + topics([]) + compact_structs([]))
        call_flexible(connection, SHARE_ACKNOWLEDGE, 1, member + pack('i', 1) + topics([pack('qqbb', 0, 0, 2, REJECT)]))
        return dead_letter_count(connection) >= expected
    wait_until('every rejected record has a dead letter', poll_and_reject)


def compression_bombs(attacker):
    """Sends the next kind of bomb to all shards at the same time."""
    topic, bomb = BOMBS[attacker.attempts % len(BOMBS)]
    connections = [log_in(attacker.anonymous(), USER) for _ in range(SHARDS)]
    for partition, connection in enumerate(connections):
        connection.sendall(produce(topic, partition, bomb))


def unread_scrapes(attacker):
    attacker.socket().sendall(b'GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n')


if __name__ == '__main__':
    with log_in(Listener('without TLS', int(sys.argv[1])).socket(30), USER) as restarted:
        reject_bombs(restarted)
