"""The hostile clients. Each function is one attempt, which an attacker repeats. Most leave their connection open."""
import collections
import random
import threading

from protocol import (API_VERSIONS, FOR_EVER_MS, METADATA, SASL_AUTHENTICATE, SASL_HANDSHAKE, array, call,
                      describe_configs, fetch, frame, log_in, pack, repeated, sized, string)

USER = OWN_TOPIC = 'mallory'
PARTITIONS = 20
TIMEOUT_SECONDS = 2


class Attacker(threading.Thread):
    """Repeats an attack until it is stopped. It closes its oldest connections when it has too many."""

    def __init__(self, listener, attack, pause_seconds, max_connections, stopped):
        super().__init__(daemon=True)
        self.listener, self.attack, self.pause_seconds, self.stopped = listener, attack, pause_seconds, stopped
        self.max_connections, self.connections, self.attempts = max_connections, collections.deque(), 0

    def run(self):
        while not self.stopped.wait(self.pause_seconds):
            self.attempts += 1
            try:
                self.attack(self)
            except OSError:
                pass  # The node has closed the connection, or does not read it.
            self.keep(self.max_connections)
        self.keep(0)

    def keep(self, count):
        while len(self.connections) > count:
            self.connections.popleft().close()

    def socket(self):
        self.connections.append(self.listener.socket(TIMEOUT_SECONDS))
        return self.connections[-1]

    def anonymous(self):
        self.connections[-1] = self.listener.secure(self.socket())
        return self.connections[-1]

    def logged_in(self):
        return log_in(self.anonymous(), USER)


def idle_connections(attacker):
    for _ in range(5):
        attacker.anonymous()
        # The start of a TLS record, or of a frame.
        attacker.socket().sendall(b'\x16\3\1\x30\0' + bytes(8_000) if attacker.listener.tls else b'\0\0\x40\0\0')


def stalled_frames(attacker):
    size = random.choice([100_000, 1 << 20, 10 << 20, 40 << 20])
    attacker.logged_in().sendall(pack('i', size) + bytes(random.choice([1, size // 15])))


def stalled_logins(attacker):
    connection = attacker.anonymous()
    call(connection, frame(SASL_HANDSHAKE, 1, string('SCRAM-SHA-256')))
    # One character above Latin-1 doubles the memory of a Java string.
    connection.sendall(frame(SASL_AUTHENTICATE, 1, sized('n,,n=\u20ac,r='.encode() + b'x' * 500_000)))


def unread_responses(attacker):
    requests = random.choice([describe_configs(OWN_TOPIC, 50) * 20, frame(API_VERSIONS, 0, b'') * 5_000,
                              fetch(OWN_TOPIC, range(PARTITIONS)) * 20])
    attacker.logged_in().sendall(requests)


def responses_behind_a_fetch(attacker):
    waiting = fetch(OWN_TOPIC, [0], offset=1, wait_ms=FOR_EVER_MS)
    attacker.logged_in().sendall(waiting + describe_configs(OWN_TOPIC, 20) * 100)


def many_elements(attacker):
    count = random.choice([30_000, 55_000, 110_000, 1_000_000])
    attacker.logged_in().sendall(frame(METADATA, 4, repeated(string('a'), count) + b'\0'))


def huge_responses(attacker):
    attacker.logged_in().sendall(describe_configs(OWN_TOPIC, random.choice([1_000, 20_000])))


def fetch_sessions(attacker):
    call(attacker.logged_in(), fetch(OWN_TOPIC, range(random.choice([1_000, 15_000])), offset=1, new_session=True))


def denied_names(attacker):
    names = array(string('%0200x' % random.getrandbits(64)) for _ in range(5_000))
    call(attacker.logged_in(), frame(METADATA, 4, names + b'\0'))


# The attack, the pause between attempts in seconds, and the connections that stay open.
ATTACKS = [(idle_connections, 0.2, 800), (stalled_frames, 0.2, 150), (stalled_logins, 0.2, 200),
           (unread_responses, 0.3, 150), (responses_behind_a_fetch, 1, 50), (many_elements, 2, 20),
           (huge_responses, 3, 20), (fetch_sessions, 1, 1), (denied_names, 2, 1)]
