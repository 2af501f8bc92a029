package dev.seedlog.group.classic;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;

/**
 * Reads and writes the subscriptions and assignments that classic consumers embed in JoinGroup and SyncGroup. Both
 * formats start with a version number, and later versions only append fields.
 */
public final class EmbeddedProtocol {

    /** The protocol type of consumers. */
    public static final String TYPE = "consumer";

    /** The same limit as for a request, which has counted these bytes as a single field. */
    static final int MAX_ELEMENTS = 250_000;

    private EmbeddedProtocol() {
    }

    /**
     * Reads a subscription.
     *
     * @throws WireFormatException if it is malformed or has too many elements
     */
    public static ConsumerProtocolSubscription subscription(BufferSlice bytes) {
        WireReader in = new WireReader().wrap(bytes).limitElements(MAX_ELEMENTS);
        return ConsumerProtocolSubscription.read(in, readVersion(in, ConsumerProtocolSubscription.HIGHEST_VERSION));
    }

    /**
     * Reads an assignment. No bytes mean no partitions.
     *
     * @throws WireFormatException if it is malformed or has too many elements
     */
    public static ConsumerProtocolAssignment assignment(BufferSlice bytes) {
        if (bytes.lengthBytes() == 0) {
            return ConsumerProtocolAssignment.builder().build();
        }
        WireReader in = new WireReader().wrap(bytes).limitElements(MAX_ELEMENTS);
        return ConsumerProtocolAssignment.read(in, readVersion(in, ConsumerProtocolAssignment.HIGHEST_VERSION));
    }

    /** Writes an assignment in the version of a subscription, which its member can read. */
    public static BufferSlice write(ConsumerProtocolAssignment assignment, BufferSlice subscription) {
        return write(assignment,
                readVersion(new WireReader().wrap(subscription), ConsumerProtocolAssignment.HIGHEST_VERSION));
    }

    /** Writes a subscription or an assignment. */
    public static BufferSlice write(WireMessage message, short version) {
        byte[] body = message.toBytes(version);
        return BufferSlice.of(ByteBuffer.allocate(Short.BYTES + body.length).putShort(version).put(body).array());
    }

    private static short readVersion(WireReader in, short newest) {
        short version = in.readInt16("version");
        if (version < 0) {
            throw new WireFormatException("version", in.position(), "a member's metadata has version " + version);
        }
        return (short) Math.min(version, newest);
    }
}
