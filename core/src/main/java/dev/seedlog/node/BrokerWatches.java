package dev.seedlog.node;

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
 * Detects dead brokers long before their sessions expire. Every controller watches every unfenced broker, even if it is
 * not active: if a broker dies together with the active controller, the next one must know it at once.
 *
 * <p>A dead broker is only reported if three signs agree: the connection to it was closed; its address refused two new
 * ones; and the connection of its last heartbeat to this controller, if there was one, is closed, too. The controller
 * then decides whether to fence the broker early.
 */
public final class BrokerWatches {

    /** Receives dead brokers, perhaps repeatedly. */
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

    /** The connection of a broker's last heartbeat. */
    private record Contact(long epoch, RequestOrigin from) {
    }

    /** The watch of a registered process. */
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
     * @param listener the preferred listener of brokers; the default is their first
     */
    public BrokerWatches(ShardEnv env, int nodeId, Optional<String> listener, Gone gone) {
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

    /** Records the connection of a heartbeat. */
    public void heard(BrokerHeartbeatRequest heartbeat, RequestOrigin from) {
        if (cluster != null && cluster.broker(heartbeat.brokerId()) != null) {
            contacts.put(heartbeat.brokerId(), new Contact(heartbeat.brokerEpoch(), from));
        }
    }

    /** This node has become the active controller or ceased to be: checks again the brokers that seemed to be dead. */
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
