package dev.seedlog.node.liveness;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects dead brokers long before their sessions expire, to speed up failover. Standby controllers watch every
 * unfenced broker just as the active controller does. If a broker dies together with the active controller, the next
 * active controller therefore knows immediately.
 *
 * <p>A broker is reported as dead only if all three conditions hold:
 * <ul>
 * <li>The controller's monitoring connection to the broker was closed.
 * <li>The broker's address then refused two connection attempts.
 * <li>The connection that carried the broker's last heartbeat to this controller, if any, is also closed.
 * </ul>
 *
 * <p>The controller then decides whether to fence the broker before its session expires.
 */
public final class BrokerFailureDetector {

    /** Receives notifications of dead brokers. The same broker may be reported more than once. */
    @FunctionalInterface
    public interface Gone {

        /**
         * A broker's process seems to be dead.
         *
         * @param epoch the broker epoch of the process
         * @param sinceNanos the time when its connection was closed; a later heartbeat proves that it is alive
         */
        void gone(int brokerId, long epoch, long sinceNanos);
    }

    /** The connection on which a broker's last heartbeat arrived. */
    private record Contact(long epoch, RequestOrigin from) {
    }

    /** The watch for one broker in one broker epoch. */
    private record Watched(long epoch, HostPort address, BrokerWatch watch) {
    }

    private final ShardEnv env;
    private final int nodeId;
    private final Optional<String> listener;
    private final Gone listenerOfGone;
    private final Map<Integer, Watched> watched = new TreeMap<>();
    private final Map<Integer, Contact> contacts = new TreeMap<>();
    private @Nullable ClusterImage cluster;
    private boolean stopped;

    /**
     * @param nodeId this node, whose own broker is not watched
     * @param listener the broker listener to connect to; falls back to each broker's first listener
     */
    public BrokerFailureDetector(ShardEnv env, int nodeId, Optional<String> listener, Gone gone) {
        this.env = env;
        this.nodeId = nodeId;
        this.listener = listener;
        this.listenerOfGone = gone;
    }

    /** Applies committed metadata: starts and stops watches. */
    public void onMetadata(ClusterImage now) {
        if (stopped || now == cluster) {
            return;
        }
        cluster = now;
        contacts.keySet().removeIf(id -> now.broker(id) == null);
        for (Map.Entry<Integer, Watched> entry : List.copyOf(watched.entrySet())) {
            BrokerImage broker = now.broker(entry.getKey());
            Watched old = entry.getValue();
            if (broker == null || broker.fenced() || broker.epoch() != old.epoch
                    || !old.address.equals(addressOf(broker))) {
                old.watch.stop();
                watched.remove(entry.getKey());
            }
        }
        for (BrokerImage broker : now.brokers().values()) {
            HostPort address = broker.fenced() || broker.id() == nodeId ? null : addressOf(broker);
            if (address != null && !watched.containsKey(broker.id())) {
                long epoch = broker.epoch();
                watched.put(broker.id(), new Watched(epoch, address, new BrokerWatch(env, address,
                        since -> onGone(broker.id(), epoch, since))));
            }
        }
    }

    private @Nullable HostPort addressOf(BrokerImage broker) {
        return listener.map(broker::endpoint).or(() -> broker.endpoints().stream().findFirst())
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port())).orElse(null);
    }

    /** Records the connection on which a heartbeat arrived. */
    public void heard(BrokerHeartbeatRequest heartbeat, RequestOrigin from) {
        if (cluster != null && cluster.broker(heartbeat.brokerId()) != null) {
            contacts.put(heartbeat.brokerId(), new Contact(heartbeat.brokerEpoch(), from));
        }
    }

    /** Rechecks the brokers that are presumed dead. Called when quorum leadership changes. */
    public void leadershipChanged() {
        watched.values().forEach(each -> each.watch.lookAgain());
    }

    private void onGone(int brokerId, long epoch, long sinceNanos) {
        Contact last = contacts.get(brokerId);
        if (last == null || last.epoch != epoch || last.from.closed()) {
            listenerOfGone.gone(brokerId, epoch, sinceNanos);
        }
    }

    /** Stops all watches. */
    public void stop() {
        stopped = true;
        watched.values().forEach(each -> each.watch.stop());
        watched.clear();
        contacts.clear();
    }
}
