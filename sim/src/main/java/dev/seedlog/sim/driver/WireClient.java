package dev.seedlog.sim.driver;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A low-level test client that sends any request in any API version, or raw bytes, over a single connection to a node.
 * The client never retries, reconnects or looks for a leader.
 *
 * <pre>{@code
 * try (WireClient client = cluster.node(1).connect()) {
 *     MetadataResponse response = client.call(Api.METADATA, 12, request, MetadataResponse::read);
 * }
 * }</pre>
 *
 * <p>A blocking method lets the cluster run, and throws an {@link AssertionError} after one minute (of virtual time, if
 * the cluster is simulated). Responses are copies and stay valid. Only the test's thread may use the client.
 */
public final class WireClient implements AutoCloseable {

    private static final String DEFAULT_CLIENT_ID = "test";

    private final ClientLoop loop;
    private final HostPort address;
    private final WireConnection connection = new WireConnection();
    private String clientId = DEFAULT_CLIENT_ID;
    private int nextCorrelationId;

    /**
     * Connects, authenticates unless {@code authentication} is null, and waits until that has succeeded or the
     * connection is closed.
     */
    WireClient(ClientLoop loop, HostPort address, @Nullable SaslCredentials authentication) {
        this.loop = loop;
        this.address = address;
        loop.execute(env -> connection.opened(
                (authentication == null ? env : SaslNetwork.of(env, authentication)).network().connect(address,
                        connection)));
        loop.awaitUntil("a connection to " + address, () -> !connection.isConnecting());
    }

    /** Sets the client id of all later requests, which is {@code test} at first. Returns this client. */
    public WireClient clientId(String id) {
        clientId = id;
        return this;
    }

    /**
     * Sends a request and waits for the next response.
     *
     * @param reader the {@code read} method of the response's class
     * @throws AssertionError if the connection is closed first
     */
    public <T extends WireMessage> T call(Api api, int version, WireMessage request, RequestReader<T> reader) {
        send(api, version, request);
        return receive(api, version, reader);
    }

    /** As {@link #call}, but returns null if the connection is closed first. */
    public <T extends WireMessage> @Nullable T tryCall(Api api, int version, WireMessage request,
            RequestReader<T> reader) {
        send(api, version, request);
        return tryReceive(api, version, reader);
    }

    /** Sends a request without waiting for its response. */
    public void send(Api api, int version, WireMessage request) {
        sendRaw(frame(api, version, nextCorrelationId++, clientId, request));
    }

    /** Sends bytes as they are, and waits until the connection has accepted them. A closed connection drops them. */
    public void sendRaw(byte[] bytes) {
        connection.add(bytes);
        loop.execute(env -> connection.onWritable());
        loop.awaitUntil(address + " reads what the client has sent", () -> !connection.hasUnsent());
    }

    /**
     * Waits for the next response, which must be one of this API and version.
     *
     * @throws AssertionError if the connection is closed first
     */
    public <T extends WireMessage> T receive(Api api, int version, RequestReader<T> reader) {
        WireReader body = new WireReader().wrap(BufferSlice.of(receiveFrame()));
        ResponseHeader.read(body, api.responseHeaderVersion((short) version));
        T response = reader.read(body, (short) version);
        body.requireEnd(api.toString());
        return response;
    }

    /** As {@link #receive}, but returns null if the connection is closed first. */
    public <T extends WireMessage> @Nullable T tryReceive(Api api, int version, RequestReader<T> reader) {
        return awaitResponse() ? receive(api, version, reader) : null;
    }

    /**
     * Waits for the next frame, and returns its bytes after the size.
     *
     * @throws AssertionError if the connection is closed first
     */
    public byte[] receiveFrame() {
        if (!awaitResponse()) {
            throw new AssertionError("the connection to " + address + " was closed without a response");
        }
        return connection.removeFrame();
    }

    private boolean awaitResponse() {
        loop.awaitUntil("a response from " + address, () -> hasResponse() || isClosed());
        return hasResponse();
    }

    /** Whether a response has arrived that the test has not received yet. Does not wait. */
    public boolean hasResponse() {
        return connection.hasFrame();
    }

    /** Stops reading, so that responses pile up in the node. The client does not notice a close either. */
    public void pauseReads() {
        run(env -> connection.connection().pauseReads());
    }

    /** Continues reading after {@link #pauseReads()}. */
    public void resumeReads() {
        run(env -> connection.connection().resumeReads());
    }

    /** Whether either side has closed the connection, or it was never established. Does not wait. */
    public boolean isClosed() {
        return connection.isClosed();
    }

    /** Waits until the node closes the connection. */
    public void awaitClosed() {
        loop.awaitUntil(address + " closes the connection", this::isClosed);
    }

    /** Closes the connection immediately, and drops bytes that have not left the client. */
    @Override
    public void close() {
        if (!isClosed()) {
            run(env -> connection.close());
        }
    }

    private void run(Consumer<ShardEnv> task) {
        AtomicBoolean isDone = new AtomicBoolean();
        loop.execute(task.andThen(env -> isDone.set(true)));
        loop.awaitUntil("an iteration of the client's event loop", isDone::get);
    }

    /** The bytes of a request with its size and header, for {@link #sendRaw}. The client id is {@code test}. */
    public static byte[] frame(Api api, int version, int correlationId, WireMessage request) {
        return frame(api, version, correlationId, DEFAULT_CLIENT_ID, request);
    }

    private static byte[] frame(Api api, int version, int correlationId, String clientId, WireMessage request) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter writer = new WireWriter().wrap(buffer, 0);
        int frame = writer.beginFrame();
        RequestHeader.builder()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .correlationId(correlationId)
                .clientId(clientId)
                .build()
                .write(writer, api.requestHeaderVersion((short) version));
        request.write(writer, (short) version);
        writer.endFrame(frame);
        return Arrays.copyOf(buffer.byteArray(), writer.bufferedBytes());
    }
}
