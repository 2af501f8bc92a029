"""Runs paced and hostile clients against the node that ci/cluster/soak.sh has started, and checks the node.

Arguments: seconds, the node's process id, its ports without TLS, with TLS and for metrics, its certificate.
"""
import http.client
import os
import subprocess
import sys
import threading
import time

import attacks
import overload
import tenant
from protocol import (CREATE_ACLS, CREATE_TOPICS, TOPIC, Listener, array, batch, call, fetch, fetched, frame, log_in,
                      pack, produce, produced, string)

MB = 1 << 20
PACED_USER = PACED_TOPIC = 'alice'
PACE_SECONDS = 0.2
MAX_LATENCY_SECONDS = 10
WARM_UP_SECONDS = 3
# Fetch sessions, and connections that were not read when their client left, expire within this time.
SETTLE_SECONDS = 45
# Buffer pools and the permission cache stay filled, and after a minute each latency histogram adds its second window.
MAX_GROWTH = {'heap': 16 * MB, 'direct': 40 * MB, 'budget': 8 * MB, 'files': 30}
METRICS = {'heap': 'jvm_memory_used_bytes{area="heap"}', 'direct': 'jvm_buffer_pool_used_bytes{pool="direct"}',
           'budget': 'kafka_network_socketserver_memorypoolused', 'files': 'process_open_fds',
           'evictions': 'kafka_network_socketserver_memorypoolevictions'}
# Four times the heap, because the heap is a quarter of a container's memory by default.
MAX_RESIDENT_BYTES = 1024 * MB
ALL_OPERATIONS, LITERAL, ALLOW = 2, 3, 3


class PacedClient(threading.Thread):
    """Writes a batch and reads it back, five times a second on one connection. Any error ends it."""

    def __init__(self, listener, partition, stopped):
        super().__init__(daemon=True)
        self.listener, self.partition, self.stopped = listener, partition, stopped
        self.latencies, self.empty_fetches, self.failure = [], 0, None

    def run(self):
        try:
            records = batch(200_000)
            with log_in(self.listener.secure(self.listener.socket(MAX_LATENCY_SECONDS)), PACED_USER) as connection:
                while not self.stopped.wait(PACE_SECONDS):
                    start = time.monotonic()
                    self.write_and_read(connection, records)
                    self.latencies.append(time.monotonic() - start)
        except (OSError, AssertionError) as failure:
            self.failure = 'the paced client %s failed: %r' % (self.listener.name, failure)

    def write_and_read(self, connection, records):
        error, offset = produced(call(connection, produce(PACED_TOPIC, self.partition, records)), PACED_TOPIC)
        assert error == 0, 'error %d for a produce' % error
        deadline = time.monotonic() + MAX_LATENCY_SECONDS
        # A fetch returns no records if the node takes them for uncached, and its prefetch thread is slow.
        while not (read := self.read(connection, offset)) and time.monotonic() < deadline:
            self.empty_fetches += 1
        assert read[16:] == records[16:], 'a fetch did not return the batch at offset %d' % offset

    def read(self, connection, offset):
        response = call(connection, fetch(PACED_TOPIC, [self.partition], offset))
        error, high_watermark, records = fetched(response, PACED_TOPIC)
        assert error == 0, 'error %d for a fetch' % error
        assert high_watermark > offset, 'the acknowledged offset %d is not below the high watermark' % offset
        return records

    def summary(self):
        ordered = sorted(self.latencies)
        return 'paced client %s: %d writes and reads, %d empty fetches; median %d ms, 99%% %d ms, max %d ms' % (
            self.listener.name, len(ordered), self.empty_fetches,
            *(1000 * ordered[(len(ordered) - 1) * percent // 100] for percent in (50, 99, 100)))


def create_topics(listener):
    """Each user gets a topic. That of the hostile user has a small batch in each partition."""
    with log_in(listener.socket(30), 'admin') as admin:
        for user, partitions in ((PACED_USER, 2), (attacks.USER, attacks.PARTITIONS)):
            call(admin, frame(CREATE_ACLS, 1, array([pack('b', TOPIC) + string(user) + pack('b', LITERAL) + string(
                'User:' + user) + string('*') + pack('bb', ALL_OPERATIONS, ALLOW)])))
            call(admin, frame(CREATE_TOPICS, 2, array([string(user) + pack('ihii', partitions, 1, 0, 0)])
                              + pack('ib', 30_000, 0)))
        records = batch(20_000)
        for partition in range(attacks.PARTITIONS):
            error, _ = produced(call(admin, produce(attacks.OWN_TOPIC, partition, records)), attacks.OWN_TOPIC)
            assert error == 0, 'error %d for the first records' % error


def measure(pid, metrics_port):
    """The metrics of the node after full collections. The serial collector frees all memory only in every fourth."""
    scrape_metrics(metrics_port)  # The node keeps the last scrape's reports, so every measurement must include them.
    jcmd = os.path.join(os.path.dirname(os.readlink('/proc/%s/exe' % pid)), 'jcmd')
    subprocess.run([jcmd, pid, '-f', '/dev/stdin'], input=b'GC.run\n' * 4, stdout=subprocess.DEVNULL, check=True)
    return scrape_metrics(metrics_port)


def scrape_metrics(metrics_port):
    scrape = http.client.HTTPConnection('localhost', metrics_port, timeout=30)
    scrape.request('GET', '/metrics')
    values = dict(line.rsplit(' ', 1) for line in scrape.getresponse().read().decode().splitlines() if line)
    scrape.close()
    return {name: int(float(values[metric])) for name, metric in METRICS.items()}


def check_resident_memory(pid):
    with open('/proc/%s/status' % pid) as status:
        fields = dict(line.split(':', 1) for line in status)
    peak, now = (int(fields[name].split()[0]) * 1024 for name in ('VmHWM', 'VmRSS'))
    print('resident memory: %d MB at the peak, %d MB now' % (peak // MB, now // MB))
    if peak > MAX_RESIDENT_BYTES:
        sys.exit('the node used more than %d MB of resident memory' % (MAX_RESIDENT_BYTES // MB))


def grown(before, after):
    return [name for name, limit in MAX_GROWTH.items() if after[name] - before[name] > limit]


def check_for(seconds, paced):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        time.sleep(0.5)
        for client in paced:
            if client.failure:
                sys.exit(client.failure)


def attack(seconds, listeners, metrics, paced):
    stopped = threading.Event()
    attackers = [attacks.Attacker(listener, *each, stopped) for listener in listeners for each in attacks.ATTACKS]
    attackers += [attacks.Attacker(listeners[0], tenant.compression_bombs, 5, tenant.SHARDS, stopped),
                  attacks.Attacker(metrics, tenant.unread_scrapes, 1.5, 8, stopped)]
    run_attackers(seconds, attackers, stopped, paced)


def flood(seconds, listener, paced):
    stopped = threading.Event()
    with overload.busy_cores():
        run_attackers(seconds, overload.attackers(listener, stopped), stopped, paced)
    print('responses under overload: %s' % dict(overload.responses))
    if not all(overload.responses.values()):
        sys.exit('an API was never served under overload')


def run_attackers(seconds, attackers, stopped, paced):
    earlier = {client: len(client.latencies) for client in paced}
    for attacker in attackers:
        attacker.start()
    check_for(seconds, paced)
    assert all(attacker.is_alive() for attacker in attackers), 'an attacker has failed'
    stopped.set()
    for attacker in attackers:
        attacker.join(30)
    slowest = max(max(client.latencies[count:], default=0) for client, count in earlier.items())
    print('%d attempts of %d attackers; the slowest paced write and read took %d ms' % (
        sum(attacker.attempts for attacker in attackers), len(attackers), 1000 * slowest))


def main(seconds, pid, plain_port, tls_port, metrics_port, certificate):
    listeners = [Listener('without TLS', int(plain_port)), Listener('with TLS', int(tls_port), certificate)]
    create_topics(listeners[0])
    overload.create_topics(listeners[0])
    stopped = threading.Event()
    paced = [PacedClient(listener, partition, stopped) for partition, listener in enumerate(listeners)]
    for client in paced:
        client.start()
    tenant.store_large_state(listeners[0])
    overload.warm_up(listeners[0])
    check_for(WARM_UP_SECONDS, paced)
    before = measure(pid, int(metrics_port))
    attack(int(seconds), listeners, Listener('metrics', int(metrics_port)), paced)
    attack_evictions = scrape_metrics(int(metrics_port))['evictions']
    flood(int(seconds) / 2, listeners[0], paced)
    for _ in range(SETTLE_SECONDS // 15):
        check_for(15, paced)
        after = measure(pid, int(metrics_port))
        if not grown(before, after):
            break
    stopped.set()
    print('\n'.join(client.summary() for client in paced), 'before: %s' % before, 'after:  %s' % after, sep='\n')
    check_resident_memory(pid)
    if grown(before, after):
        sys.exit('the node has grown: ' + ', '.join(grown(before, after)))
    if attack_evictions == 0:
        sys.exit('the attackers never reached the memory budget')


if __name__ == '__main__':
    main(*sys.argv[1:])
