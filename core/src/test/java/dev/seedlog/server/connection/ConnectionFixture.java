package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Shards;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.admission.ConnectionCounts;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.sasl.SaslListeners;
import dev.seedlog.server.security.ListenerPrincipals;
import dev.seedlog.server.service.SaslHandlers;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A connection host with connections and handlers that the test controls. */
public final class ConnectionFixture {

    public static final int LARGEST_REQUEST_BYTES = 1_000;
    private static final short FIRST_FETCH_WITH_ERROR = 7;
    static final long IDLE_MS = 60_000;

    final FakeClock clock = new FakeClock();
    final TimerQueue timers = new TimerQueue(clock);
    final MemoryBudget budget = new MemoryBudget(Shards.DEFAULT_MEMORY_BYTES, timers, Probes.NONE);
    /** The received requests. The test responds to them. */
    public final List<RequestContext> asked = new ArrayList<>();
    public RequestHandler<ApiVersionsRequest> onApiVersions = (context, request) -> asked.add(context);
    public RequestHandler<FetchRequest> onFetch = (context, request) -> asked.add(context);
    /** The exceptions that have failed requests. */
    public final List<Throwable> failures = new ArrayList<>();
    public final ConnectionManager host;
    private final ListeningNetwork network = new ListeningNetwork();

    public ConnectionFixture() {
        this(new ConnectionLimits(LARGEST_REQUEST_BYTES, 3, 2, IDLE_MS));
    }

    ConnectionFixture(ConnectionLimits limits) {
        this(limits, env -> SaslListeners.NONE);
    }

    ConnectionFixture(ConnectionLimits limits, Function<ShardEnv, SaslListeners> sasl) {
        ApiTable apis = new ApiTable();
        SaslHandlers.register(apis);
        apis.serve(Api.API_VERSIONS, ApiVersionsRequest::read)
                .failsWith((request, version, error) -> ApiVersionsResponse.builder().errorCode(error.code()).build())
                .needsNoPermission()
                .handledBy((context, request) -> onApiVersions.handle(context, request));
        apis.serve(Api.LIST_GROUPS, ListGroupsRequest::read).versions(1, 3)
                .needsNoPermission()
                .handledBy((context, request) -> asked.add(context));
        apis.serve(Api.FETCH, FetchRequest::read)
                .failsWith((request, version, error) -> version < FIRST_FETCH_WITH_ERROR ? null
                        : FetchResponse.builder().errorCode(error.code()).build())
                .needsNoPermission()
                .handledBy((context, request) -> onFetch.handle(context, request));
        apis.serve(Api.END_TXN, (in, version) -> {
            throw new IllegalStateException("a defect of the decoder");
        }).needsNoPermission().handledBy((context, request) -> asked.add(context));
        RequestPipeline pipeline = new RequestPipeline(apis, UnexpectedFailures.passedTo(failures::add));
        ShardEnv env = new ShardEnv(clock, timers, new SeededRandom(1), network, null, null, Faults.NONE, Probes.NONE);
        host = new ConnectionManager(env, limits, budget, RequestScheduler.ofShard(clock, timers, Probes.NONE),
                pipeline,
                new ConnectionCounts(network, limits, Integer.MAX_VALUE), sasl.apply(env), ListenerPrincipals.NONE);
        host.listen("PLAINTEXT", new HostPort("here", 9_092), false);
    }

    /** Connects a client, which is accepted. */
    public Client connect(String address) {
        Client client = tryConnect(address);
        assertNotNull(client.handler, "the client is accepted");
        return client;
    }

    Client tryConnect(String address) {
        FakeConnection connection = new FakeConnection(address);
        return new Client(connection, network.acceptor.accept(connection));
    }

    void passMillis(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
    }

    boolean listening() {
        return network.acceptor != null;
    }

    public static ApiVersionsResponse response() {
        return ApiVersionsResponse.builder().build();
    }

    static FetchResponse respondWith(CountedRegion region) {
        return FetchResponse.builder().responses(List.of(FetchResponse.FetchableTopicResponse.builder().topic("t")
                .partitions(List.of(FetchResponse.PartitionData.builder().records(Payload.of(region)).build()))
                .build())).build();
    }

    /** A message that cannot be encoded in the requested version. */
    static FetchResponse respondWithoutEncoding(CountedRegion region) {
        return respondWith(region).toBuilder().nodeEndpoints(List.of(FetchResponse.NodeEndpoint.builder().host(null)
                .build())).build();
    }

    /** A message that cannot be encoded in any version. */
    static FetchResponse responseWithoutEncodingInAnyVersion(CountedRegion region) {
        FetchResponse response = respondWith(region);
        return response.toBuilder().responses(List.of(response.responses().get(0), FetchResponse.FetchableTopicResponse
                .builder().topic(null).build())).build();
    }

    /** A request's frame. */
    public static byte[] frame(Api api, int version, int correlationId, WireMessage body) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter writer = new WireWriter().wrap(buffer, 0);
        int frame = writer.beginFrame();
        RequestHeader.builder().requestApiKey(api.id()).requestApiVersion((short) version)
                .correlationId(correlationId).clientId("test").build()
                .write(writer, api.requestHeaderVersion((short) version));
        body.write(writer, (short) version);
        writer.endFrame(frame);
        byte[] bytes = new byte[writer.bufferedBytes()];
        buffer.getBytes(0, bytes);
        return bytes;
    }

    public static byte[] ask(int correlationId) {
        return frame(Api.API_VERSIONS, 0, correlationId, ApiVersionsRequest.builder().build());
    }

    public static byte[] askFetch(int version, int correlationId) {
        return frame(Api.FETCH, version, correlationId, FetchRequest.builder().build());
    }

    /** The client's end of a connection, and the object that serves the other end. */
    public static final class Client {
        public final FakeConnection connection;
        final ConnectionHandler handler;

        private Client(FakeConnection connection, ConnectionHandler handler) {
            this.connection = connection;
            this.handler = handler;
        }

        public void send(byte[]... frames) {
            for (byte[] frame : frames) {
                handler.onBytes(new UnsafeBuffer(frame), 0, frame.length);
            }
        }

        public List<Integer> responded() {
            return connection.responded();
        }
    }

    private static final class ListeningNetwork implements Network {
        private Acceptor acceptor;

        @Override
        public Listener listen(HostPort at, Acceptor newAcceptor) {
            acceptor = newAcceptor;
            return new Listener() {
                @Override
                public HostPort boundTo() {
                    return at;
                }

                @Override
                public void close() {
                    acceptor = null;
                }

                @Override
                public void hold() {
                    throw new AssertionError("only the control loop steers connections");
                }

                @Override
                public void distributeTo(List<Integer> shards) {
                    throw new AssertionError("only the control loop steers connections");
                }

                @Override
                public void disconnectAll() {
                    throw new AssertionError("only the control loop steers connections");
                }
            };
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler handler) {
            throw new AssertionError("a host opens no connections");
        }
    }
}
