"""Connections to a node on loopback, and the few requests that the soak needs, as raw bytes."""
import socket
import ssl
import struct
import time

PRODUCE, FETCH, METADATA, SASL_HANDSHAKE, API_VERSIONS, CREATE_TOPICS = 0, 1, 3, 17, 18, 19
CREATE_ACLS, DESCRIBE_CONFIGS, SASL_AUTHENTICATE = 30, 32, 36
TOPIC = 2
FOR_EVER_MS = 2 ** 31 - 1


def pack(form, *values):
    return struct.pack('>' + form, *values)


def string(text):
    return pack('h', len(text)) + text.encode()


def sized(data):
    return pack('i', len(data)) + data


def array(items):
    items = list(items)
    return pack('i', len(items)) + b''.join(items)


def repeated(item, count):
    return pack('i', count) + item * count


def frame(api, version, body):
    return sized(pack('hhi', api, version, 0) + string('soak') + body)


def varint(number):
    return unsigned_varint(2 * number)


def unsigned_varint(number):
    rest, encoded = number, b''
    while rest > 127:
        rest, encoded = rest >> 7, encoded + bytes([rest & 127 | 128])
    return encoded + bytes([rest])


def crc32c(data):
    table = list(range(256))
    for _ in range(8):
        table = [entry >> 1 ^ (0x82F63B78 if entry & 1 else 0) for entry in table]
    crc = 0xFFFFFFFF
    for byte in data:
        crc = table[(crc ^ byte) & 255] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def batch(value_bytes):
    """A batch of one record without a key."""
    record = b'\0\0\0\1' + varint(value_bytes) + b'v' * value_bytes + b'\0'
    return batch_of(varint(len(record)) + record)


def batch_of(record, codec=0):
    """A batch of one encoded record, which is already compressed with the codec."""
    now = int(time.time() * 1000)
    checked = pack('hiqqqhii', codec, 0, now, now, -1, -1, -1, 1) + record
    return pack('qiibI', 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked


def produce(topic, partition, records):
    return frame(PRODUCE, 7, pack('hhi', -1, -1, 30_000) + array([
        string(topic) + array([pack('i', partition) + sized(records)])]))


def produced(response, topic):
    """The error code and the offset in the response to a produce for one partition."""
    return struct.unpack_from('>hq', response, len(array([string(topic) + array([pack('i', 0)])])))


def fetch(topic, partitions, offset=0, wait_ms=0, min_bytes=1, new_session=False):
    return frame(FETCH, 7, pack('iiiibii', -1, wait_ms, min_bytes, 50 << 20, 0, 0, 0 if new_session else -1) + array([
        string(topic) + array(pack('iqqi', partition, offset, -1, 1 << 20) for partition in partitions)]) + array([]))


def fetched(response, topic):
    """The error code, the high watermark and the records in the response to a fetch for one partition."""
    start = len(pack('ihi', 0, 0, 0) + array([string(topic) + array([pack('i', 0)])]))
    error, high_watermark = struct.unpack_from('>hq', response, start)
    return error, high_watermark, response[start + struct.calcsize('>hqqqii'):]


def describe_configs(topic, times):
    """Asks for all configurations of a topic with their documentation, so many times."""
    return frame(DESCRIBE_CONFIGS, 3, repeated(pack('b', TOPIC) + string(topic) + pack('i', -1), times) + b'\1\1')


class Listener:
    """A listener of the node. With the node's certificate, its connections use TLS."""

    def __init__(self, name, port, certificate=None):
        self.name, self.port = name, port
        self.tls = certificate and ssl.create_default_context(cafile=certificate)

    def socket(self, timeout):
        opened = socket.create_connection(('127.0.0.1', self.port), timeout)
        opened.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return opened

    def secure(self, opened):
        return self.tls.wrap_socket(opened, server_hostname='localhost') if self.tls else opened


def call(connection, request):
    """Sends a request, and returns its response without the header."""
    connection.sendall(request)
    return read_response(connection)


def read_response(connection):
    return read(connection, struct.unpack('>i', read(connection, 4))[0])[4:]


def read(connection, count):
    data = bytearray()
    while len(data) < count:
        piece = connection.recv(min(count - len(data), 1 << 20))
        if not piece:
            raise ConnectionError('the node has closed the connection')
        data += piece
    return data


def log_in(connection, user):
    call(connection, frame(SASL_HANDSHAKE, 1, string('PLAIN')))
    response = call(connection, frame(SASL_AUTHENTICATE, 1, sized(b'\0%s\0secret' % user.encode())))
    assert response[:2] == b'\0\0', 'the login of %s has failed' % user
    return connection
