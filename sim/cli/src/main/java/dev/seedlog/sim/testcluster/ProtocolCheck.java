package dev.seedlog.sim.testcluster;

import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingConnectionHandler;
import dev.seedlog.sim.cluster.FrameSplitter;
import dev.seedlog.wire.Api;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Reports a client connection that uses the wrong security protocol. The broker only closes such a connection, and most
 * clients then retry silently. The check ends with the first request other than ApiVersions.
 */
final class ProtocolCheck extends ForwardingConnectionHandler implements FrameSplitter.Receiver {

    /** A TLS handshake record starts with its type and major version, where a Kafka request has its size. */
    private static final int TLS_HANDSHAKE = 0x1603;

    private final SecurityProtocol expected;
    private final Consumer<String> report;
    private final FrameSplitter frames = new FrameSplitter(this);
    private boolean isDone;

    ProtocolCheck(ConnectionHandler broker, SecurityProtocol expected, Consumer<String> report) {
        super(broker);
        this.expected = expected;
        this.report = report;
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        if (!isDone) {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            frames.add(bytes);
        }
        super.onBytes(buffer, offset, length);
    }

    @Override
    public boolean wants(ByteBuffer head, int sizeBytes) {
        Api api = head.remaining() < Short.BYTES ? null : Api.forId(head.getShort(0));
        if (isDone || api == Api.API_VERSIONS) {
            return false;
        }
        isDone = true;
        if (sizeBytes >>> Short.SIZE == TLS_HANDSHAKE) {
            reportMismatch("a client started a TLS handshake");
        } else if (api == Api.SASL_HANDSHAKE && !expected.hasSasl()) {
            reportMismatch("a client tried to authenticate with SASL");
        } else if (api != null && api != Api.SASL_HANDSHAKE && expected.hasSasl()) {
            reportMismatch("a client sent a " + api.apiName() + " request without SASL authentication");
        }
        return false;
    }

    private void reportMismatch(String event) {
        report.accept(event + ", but the cluster's security.protocol is " + expected);
    }

    @Override
    public void onFrame(ByteBuffer frame) {
        // No frame is collected.
    }

    @Override
    public void onRejected(String reason) {
        report.accept("a client's TLS handshake failed; it needs security.protocol=" + expected
                + " and the cluster's CA certificate (" + reason.split(";", 2)[0] + ")");
        super.onRejected(reason);
    }
}
