package dev.seedlog.sim.workload.hostile;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.nio.ByteOrder;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that sends arbitrary requests or bytes without waiting for responses. Scans all received bytes for data
 * leaked from the topic that the hostile user may not read. Closes itself when its lifetime expires.
 */
public final class HostileConnection {

    private static final long DEFAULT_LIFETIME_MS = 10_000;

    private final Connection connection;
    private final Recorder recorder;
    private final boolean mayReadSecret;
    private final Timer lifetime;
    private final Map<Integer, Pending> pending = new TreeMap<>();
    /** The bytes of responses that are not complete yet. */
    private final ExpandableArrayBuffer received = new ExpandableArrayBuffer();
    private int receivedBytes;
    private int matchedSecretBytes;
    private int nextCorrelationId;
    private @Nullable String clientId = HostileUser.NAME;
    private Runnable onReady = () -> {};
    private Consumer<CloseReason> onClosed = why -> {};
    private boolean closed;

    private record Pending(Api api, short version, Consumer<WireMessage> onResponse) {
    }

    public HostileConnection(ShardEnv env, HostPort broker, Recorder recorder, boolean mayReadSecret) {
        this.recorder = recorder;
        this.mayReadSecret = mayReadSecret;
        this.connection = env.network().connect(broker, new Handler());
        this.lifetime = env.timers().create("hostile connection", this::close);
        closeAfter(DEFAULT_LIFETIME_MS);
    }

    /** Encodes a request with its size and header. */
    static byte[] frame(Api api, short version, int correlationId, WireMessage request) {
        return frame(api, version, correlationId, HostileUser.NAME, request);
    }

    private static byte[] frame(Api api, short version, int correlationId, @Nullable String clientId,
            WireMessage request) {
        WireWriter writer = new WireWriter().wrap(new ExpandableArrayBuffer(), 0);
        int frame = writer.beginFrame();
        RequestHeader.builder().requestApiKey(api.id()).requestApiVersion(version).correlationId(correlationId)
                .clientId(clientId).build().write(writer, api.requestHeaderVersion(version));
        request.write(writer, version);
        writer.endFrame(frame);
        Outbound parts = new Outbound();
        writer.addTo(parts);
        byte[] bytes = new byte[(int) parts.sizeBytes()];
        int at = 0;
        for (int i = 0; i < parts.parts(); i++) {
            requireNonNull(parts.buffer(i)).getBytes(parts.offset(i), bytes, at, parts.lengthBytes(i));
            at += parts.lengthBytes(i);
        }
        return bytes;
    }

    /**
     * Sends a request.
     *
     * @param onResponse gets the response, if one arrives
     * @return false if the send buffer is full
     */
    public boolean send(Api api, short version, WireMessage request, Consumer<WireMessage> onResponse) {
        int correlationId = nextCorrelationId++;
        pending.put(correlationId, new Pending(api, version, onResponse));
        byte[] frame = frame(api, version, correlationId, clientId, request);
        return sendBytes(frame, 0, frame.length);
    }

    /** The error codes at all levels of a response, without NONE. */
    public static Set<ErrorCode> errorsIn(WireMessage response) {
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        response.countErrors(code -> errors.add(ErrorCode.forCode(code)));
        errors.remove(ErrorCode.NONE);
        return errors;
    }

    /** Sets the client id of later requests, which may be null. */
    public void clientId(@Nullable String id) {
        clientId = id;
    }

    /** Sends any bytes, such as a part of a frame. Returns false if the send buffer is full. */
    boolean sendBytes(byte[] bytes, int offset, int lengthBytes) {
        return connection.trySend(new Outbound().add(new UnsafeBuffer(bytes), offset, lengthBytes));
    }

    /** Sets the step that runs when the connection is established and authentication, if any, has succeeded. */
    void whenReady(Runnable step) {
        onReady = step;
    }

    /** Sets the step that runs if the broker or the network closes the connection. */
    void whenClosed(Consumer<CloseReason> step) {
        onClosed = step;
    }

    /** Stops reading responses. Before the connection is ready, this stalls authentication. */
    void pauseReads() {
        connection.pauseReads();
    }

    /** Replaces the lifetime, from now on. */
    public void closeAfter(long lifetimeMs) {
        lifetime.startIn(Nanos.ofMillis(lifetimeMs));
    }

    public void close() {
        closed = true;
        lifetime.stop();
        connection.close(CloseReason.DONE);
    }

    boolean isClosed() {
        return closed;
    }

    /** The first byte of the secret does not occur in it again, so a failed match never overlaps the next one. */
    private void searchSecret(DirectBuffer buffer, int offset, int lengthBytes) {
        String secret = HostileTopics.SECRET;
        for (int i = offset; i < offset + lengthBytes && matchedSecretBytes < secret.length(); i++) {
            byte next = buffer.getByte(i);
            int matched = next == secret.charAt(matchedSecretBytes) ? matchedSecretBytes : 0;
            matchedSecretBytes = next == secret.charAt(matched) ? matched + 1 : 0;
            if (matchedSecretBytes == secret.length()) {
                recorder.broken("denied-read", Scope.of(Subject.ACLS),
                        connection.remote() + " sent a record to the hostile user, who may not"
                                + " read its topic");
            }
        }
    }

    private void handleResponses() {
        int at = 0;
        while (!closed && receivedBytes - at >= Integer.BYTES) {
            int sizeBytes = received.getInt(at, ByteOrder.BIG_ENDIAN);
            if (receivedBytes - at - Integer.BYTES < sizeBytes) {
                break;
            }
            byte[] response = new byte[sizeBytes];
            received.getBytes(at + Integer.BYTES, response);
            at += Integer.BYTES + sizeBytes;
            handleResponse(new UnsafeBuffer(response));
        }
        receivedBytes -= at;
        System.arraycopy(received.byteArray(), at, received.byteArray(), 0, receivedBytes);
    }

    /** Ignores the responses to requests that were sent as bytes. */
    private void handleResponse(DirectBuffer response) {
        Pending request = pending.remove(response.getInt(0, ByteOrder.BIG_ENDIAN));
        if (request != null) {
            request.onResponse.accept(decode(request.api, request.version, response));
        }
    }

    /**
     * Decodes a response, starting at its header. A broker that does not support the version of an ApiVersions request
     * sends its error in version 0 (KIP-511). During authentication, that error need not be UNSUPPORTED_VERSION.
     *
     * @throws WireFormatException if the response is malformed
     */
    static WireMessage decode(Api api, short version, DirectBuffer response) {
        WireReader reader = new WireReader();
        reader.wrap(response, 0, response.capacity());
        ResponseHeader.read(reader, api.responseHeaderVersion(version));
        boolean mayBeVersion0 =
                api == Api.API_VERSIONS && version > 0 && reader.peekInt16("errorCode") != ErrorCode.NONE.code();
        try {
            return api.readResponse(reader, version);
        } catch (WireFormatException e) {
            if (!mayBeVersion0) {
                throw e;
            }
            return decode(api, (short) 0, response);
        }
    }

    /** The callbacks of the connection. */
    private final class Handler implements ConnectionHandler {

        @Override
        public void onConnected() {
            onReady.run();
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            if (!mayReadSecret) {
                searchSecret(buffer, offset, length);
            }
            received.putBytes(receivedBytes, buffer, offset, length);
            receivedBytes += length;
            handleResponses();
        }

        @Override
        public void onClosed(CloseReason why) {
            closed = true;
            lifetime.stop();
            onClosed.accept(why);
        }
    }
}
