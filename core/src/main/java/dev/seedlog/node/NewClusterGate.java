package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.placement.DefaultReplicationFactor;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.quorum.storage.MetadataBootstrap;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateTopicsRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the creation of topics with the {@linkplain DefaultReplicationFactor default replication factor} while a new
 * cluster's brokers may still be registering. Otherwise, a client that reaches the first broker of three would get a
 * topic with one replica.
 *
 * <p>A cluster is new if it has no topic when this broker registers. The wait ends when three brokers have registered,
 * or when no additional broker has registered for {@link #QUIET_MS}. A request waits for at most half of its timeout,
 * so the wait never makes a creation fail. A sole voter that is also the only broker never waits, and neither does a
 * broker whose configuration sets {@code default.replication.factor}.
 */
final class NewClusterGate implements ControllerGateway {

    /** How long a new cluster waits for its next broker. */
    static final long QUIET_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(NewClusterGate.class);
    private static final short BY_DEFAULT = -1;

    /** The cluster as this broker knows it. The state only moves down the list. */
    private enum State {
        /** This broker has not registered yet. */
        UNKNOWN,
        /** More brokers may be about to register. */
        FORMING,
        /** No request waits any more. */
        FORMED
    }

    private final ControllerGateway controller;
    private final ShardEnv env;
    private final int brokerId;
    private final boolean isSoleVoter;
    private final Timer quiet;
    private final Set<Waiting<?, ?>> waiting = new LinkedHashSet<>();
    private State state;
    /** The number of registered brokers when {@link #quiet} last started. */
    private int brokers;
    private boolean hasLoggedWait;

    NewClusterGate(ControllerGateway controller, ShardEnv env, NodeConfig node) {
        this.controller = controller;
        this.env = env;
        this.brokerId = node.nodeId();
        this.isSoleVoter = MetadataBootstrap.isSoleVoter(node);
        this.state = node.config().isSet(BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR) ? State.FORMED : State.UNKNOWN;
        this.quiet = env.timers().create("new cluster", this::onFormed);
    }

    /** Applies committed metadata. */
    void onMetadata(MetadataImage image) {
        if (state == State.UNKNOWN && image.cluster().broker(brokerId) != null) {
            state = image.topics().byId().isEmpty() ? State.FORMING : State.FORMED;
        }
        if (state != State.FORMING) {
            return;
        }
        int registered = image.cluster().brokers().size();
        if (registered >= DefaultReplicationFactor.MAX) {
            onFormed();
        } else if (registered > brokers) {
            brokers = registered;
            quiet.startIn(Nanos.ofMillis(QUIET_MS));
        }
    }

    private void onFormed() {
        state = State.FORMED;
        quiet.stop();
        List.copyOf(waiting).forEach(Waiting::release);
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        boolean isSoleNode = isSoleVoter && brokers == 1;
        if (state != State.FORMING || isSoleNode || !usesDefaultFactor(request)) {
            controller.submit(call, version, request, timeoutMs, reply);
            return;
        }
        if (!hasLoggedWait) {
            hasLoggedWait = true;
            LOG.info("Topic creation waits up to {} s for another broker, because the new cluster has only {}. Set"
                    + " default.replication.factor to avoid the wait", QUIET_MS / 1_000, brokers);
        }
        new Waiting<>(call, version, request, timeoutMs, reply).start();
    }

    private static boolean usesDefaultFactor(WireMessage request) {
        return request instanceof CreateTopicsRequest create && create.topics().stream()
                .anyMatch(topic -> topic.replicationFactor() == BY_DEFAULT && topic.assignments().isEmpty());
    }

    /** A request that has not been sent to the controller yet. */
    private final class Waiting<Q extends WireMessage, A extends WireMessage> {
        private final long startNanos = env.clock().nanoTime();
        private final ControllerCall<Q, A> call;
        private final short version;
        private final Q request;
        private final long timeoutMs;
        private final Reply<A> reply;
        private final Timer limit;

        Waiting(ControllerCall<Q, A> call, short version, Q request, long timeoutMs, Reply<A> reply) {
            this.call = call;
            this.version = version;
            this.request = request;
            this.timeoutMs = timeoutMs;
            this.reply = reply;
            this.limit = env.timers().create("topic creation", isRepeated() ? this::expire : this::release);
        }

        /** Auto-creation stops waiting long before the request's timeout, and the client then asks again. */
        private boolean isRepeated() {
            return timeoutMs < call.timeoutMs(request);
        }

        void start() {
            // A timeout of 0 asks not to wait for the topic's leaders; it does not limit the response time.
            if (timeoutMs > 0) {
                limit.startIn(Nanos.ofMillis(isRepeated() ? timeoutMs : timeoutMs / 2));
            }
            waiting.add(this);
            RequestContext client = call.client();
            if (client != null) {
                client.whenAbandoned(this::expire);
            }
        }

        void release() {
            if (tryEndWait()) {
                long waitedMs = Nanos.toMillis(env.clock().nanoTime() - startNanos);
                controller.submit(call, version, request, Math.max(0, timeoutMs - waitedMs), reply);
            }
        }

        private void expire() {
            if (tryEndWait()) {
                reply.reject(new Rejection(ErrorCode.REQUEST_TIMED_OUT,
                        "No topic was created, because the new cluster is waiting for more brokers."));
            }
        }

        private boolean tryEndWait() {
            limit.stop();
            return waiting.remove(this);
        }
    }
}
