package dev.seedlog.forwarding;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.PeerRequest;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages a shard's connections to other brokers, with one connection per broker and API. Separate connections avoid
 * head-of-line blocking: for example, a transaction marker that is waiting for replication does not delay a transaction
 * verification request.
 */
public final class BrokerConnections implements BrokerRequests {

    private static final int LARGEST_RESPONSE_BYTES = 100 * 1024 * 1024;
    private static final long FRAME_BYTES = 8L * 1024 * 1024;

    private final MetadataView metadata;
    private final String listener;
    private final PeerConnector connector;
    private final FrameBuffers buffers;
    private final Map<Integer, Map<Api, BrokerConnection>> connections = new TreeMap<>();
    private boolean closed;

    /**
     * @param brokerId this broker
     * @param listener {@code inter.broker.listener.name}
     */
    public BrokerConnections(ShardEnv env, int brokerId, Supplier<@Nullable String> clusterId, String listener,
            MetadataView metadata) {
        this.metadata = metadata;
        this.listener = listener;
        this.buffers = new FrameBuffers(FRAME_BYTES, env.timers());
        this.connector = new PeerConnector(env, buffers, "broker-" + brokerId, clusterId, LARGEST_RESPONSE_BYTES);
    }

    @Override
    public <A extends WireMessage> void send(int brokerId, Api api, short maxVersion, WireMessage request,
            RequestReader<A> responses, long timeoutMs, Reply<A> reply) {
        HostPort address = closed ? null : addressOf(brokerId);
        if (address == null) {
            reply.reject(Rejection.of(ErrorCode.BROKER_NOT_AVAILABLE));
            return;
        }
        PeerChannel channel = connectionTo(brokerId, address, api);
        PendingResponse<A> pending = new PendingResponse<>(channel, api, responses, reply);
        if (!channel.send(new PeerRequest(api, maxVersion, version -> request),
                Nanos.ofMillis(timeoutMs), pending)) {
            pending.onLost(CloseReason.DONE);
        }
    }

    /** Releases the buffers of the responses received in this event loop iteration. */
    public void endTurn() {
        buffers.endTurn();
    }

    /** Closes all connections. Pending requests fail. */
    public void close() {
        closed = true;
        for (Map<Api, BrokerConnection> ofBroker : connections.values()) {
            ofBroker.values().forEach(BrokerConnection::close);
        }
        connections.clear();
    }

    /** The address of a broker; null if it is not registered or does not have the inter-broker listener. */
    private @Nullable HostPort addressOf(int brokerId) {
        BrokerImage broker = metadata.image().cluster().broker(brokerId);
        BrokerEndpoint endpoint = broker == null ? null : broker.endpoint(listener);
        return endpoint == null ? null : new HostPort(endpoint.host(), endpoint.port());
    }

    private PeerChannel connectionTo(int brokerId, HostPort address, Api api) {
        Map<Api, BrokerConnection> ofBroker = connections.computeIfAbsent(brokerId, id -> new EnumMap<>(Api.class));
        BrokerConnection connection = ofBroker.get(api);
        if (connection == null || connection.channel.closed() || !connection.address.equals(address)) {
            if (connection != null) {
                connection.close();
            }
            connection = new BrokerConnection(brokerId, address);
            ofBroker.put(api, connection);
        }
        return connection.channel;
    }

    /** A connection to a broker. */
    private final class BrokerConnection implements ChannelListener {
        private final HostPort address;
        private final PeerChannel channel;

        private BrokerConnection(int brokerId, HostPort address) {
            this.address = address;
            this.channel = connector.connect("Broker " + brokerId, brokerId, address, this);
        }

        void close() {
            channel.close(CloseReason.DONE);
        }

        @Override
        public void onConnected() {
            // Requests are already queued.
        }

        @Override
        public void onClosed(CloseReason why) {
            // The next request opens another channel.
        }
    }

    /** Decodes a broker's response. A malformed response closes the connection and is treated as lost. */
    private record PendingResponse<A extends WireMessage>(PeerChannel channel, Api api, RequestReader<A> responses,
            Reply<A> reply) implements ResponseHandler {
        @Override
        public void onResponse(WireReader body, short version) {
            A response = responses.read(body, version);
            body.requireEnd(api.toString());
            channel.onResult(response);
            reply.respond(response);
        }

        @Override
        public void onLost(CloseReason why) {
            reply.reject(Rejection.of(ErrorCode.NETWORK_EXCEPTION));
        }
    }
}
