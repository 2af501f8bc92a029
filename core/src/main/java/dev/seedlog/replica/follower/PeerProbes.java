package dev.seedlog.replica.follower;

import dev.seedlog.base.HostPort;
import dev.seedlog.metadata.BrokerImage;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Connects once to each broker that has started, to verify that this broker could follow it. A restarted broker leads
 * no partitions, so the replica fetchers would notice a stale DNS record only after the broker has become a leader.
 * A probe retries until the broker responds, is fenced or registers again.
 */
public final class PeerProbes {

    /** Receives the successful probes. */
    @FunctionalInterface
    public interface Listener {

        /** Called once for each broker epoch. */
        void onReached(int brokerId, long brokerEpoch);
    }

    private record Probe(long brokerEpoch, LeaderConnection connection) {
    }

    private final IntFunction<LeaderConnection> connections;
    private final Listener listener;
    private final Map<Integer, Probe> running = new TreeMap<>();
    private final Map<Integer, Long> reachedEpochs = new TreeMap<>();

    PeerProbes(IntFunction<LeaderConnection> connections, Listener listener) {
        this.connections = connections;
        this.listener = listener;
    }

    /** Starts or stops a broker's probe after its registration has changed. The arguments are null if unknown. */
    void update(int brokerId, @Nullable BrokerImage broker, @Nullable HostPort address) {
        Probe current = running.get(brokerId);
        if (current != null && (broker == null || !broker.isActive() || broker.epoch() != current.brokerEpoch)) {
            current.connection.stop();
            running.remove(brokerId);
        }
        if (broker == null) {
            reachedEpochs.remove(brokerId);
        } else if (address != null && broker.isActive() && broker.isSeedlog()
                && reachedEpochs.getOrDefault(brokerId, -1L) != broker.epoch()) {
            running.computeIfAbsent(brokerId, id -> new Probe(broker.epoch(), connections.apply(id))).connection
                    .leaderAt(address);
        }
    }

    void endTurn() {
        if (!running.isEmpty()) {
            running.entrySet().removeIf(entry -> tryComplete(entry.getKey(), entry.getValue()));
        }
    }

    private boolean tryComplete(int brokerId, Probe probe) {
        if (!probe.connection.hasResponded()) {
            probe.connection.connect();
            return false;
        }
        probe.connection.stop();
        reachedEpochs.put(brokerId, probe.brokerEpoch);
        listener.onReached(brokerId, probe.brokerEpoch);
        return true;
    }

    void stop() {
        running.values().forEach(probe -> probe.connection.stop());
        running.clear();
    }
}
