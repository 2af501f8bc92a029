package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.extension.UnconfirmedPeersField;
import dev.seedlog.wire.extension.UnreachableBrokersField;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges connectivity reports with the controller through the broker's heartbeats.
 *
 * <p>A broker registers and rejoins its ISRs using only outbound connections, while DNS may still give its old address
 * to other brokers. If a rolling restart continued at that point, leadership would pass to a broker that nobody can
 * follow. Each heartbeat therefore lists the brokers that this broker has not reached since they registered, and each
 * response lists the brokers that have not reached this broker. Readiness waits until the second list is empty.
 *
 * <p>The wait happens once per process, and has a time limit because the fault may be on a peer's side.
 */
final class PeerReachability {

    private static final Logger LOG = LoggerFactory.getLogger(PeerReachability.class);
    /** Allows for several layers of DNS caches, which typically keep a record for 30 seconds each. */
    private static final int MAX_WAIT_SECONDS = 120;

    /** The states of the wait, in order. */
    private enum State {
        NOT_STARTED, WAITING, ENDED
    }

    private final int brokerId;
    private final Runnable sendHeartbeat;
    private final Timer timeout;
    /** The brokers to which each shard's fetchers cannot connect. */
    private final Map<Integer, List<Integer>> unreachableByShard = new TreeMap<>();
    /** The broker epoch in which each peer was last reached. */
    private final Map<Integer, Long> reachedEpochs = new TreeMap<>();

    private ClusterImage cluster = MetadataImage.EMPTY.cluster();
    /** The brokers that this broker has not reached. Includes fenced brokers, which can be unfenced at any time. */
    private List<Integer> unconfirmed = List.of();
    /** The brokers that have not reached this broker. */
    private List<Integer> awaited = List.of();
    private State state = State.NOT_STARTED;

    PeerReachability(ShardEnv env, int brokerId, Runnable sendHeartbeat) {
        this.brokerId = brokerId;
        this.sendHeartbeat = sendHeartbeat;
        this.timeout = env.timers().create("peer reachability", this::onTimeout);
    }

    void onMetadata(ClusterImage current) {
        if (current != cluster) {
            cluster = current;
            reachedEpochs.keySet().retainAll(current.brokers().keySet());
            updateUnconfirmed();
        }
    }

    void onReached(int peerId, long brokerEpoch) {
        reachedEpochs.put(peerId, brokerEpoch);
        updateUnconfirmed();
    }

    private void updateUnconfirmed() {
        List<Integer> before = unconfirmed;
        unconfirmed = cluster.brokers().values().stream().filter(peer -> peer.id() != brokerId
                && reachedEpochs.getOrDefault(peer.id(), -1L) != peer.epoch() && peer.isSeedlog())
                .map(BrokerImage::id).toList();
        if (!unconfirmed.equals(before)) {
            sendHeartbeat.run();
        }
    }

    /** Sets the leaders to which a shard cannot connect. */
    void onUnreachable(int shard, List<Integer> brokerIds) {
        unreachableByShard.put(shard, brokerIds);
        sendHeartbeat.run();
    }

    @Nullable UnreachableBrokersField unreachableField() {
        List<Integer> ids = unreachableByShard.values().stream().flatMap(List::stream).distinct().toList();
        return ids.isEmpty() ? null : new UnreachableBrokersField(IntList.copyOf(ids));
    }

    @Nullable UnconfirmedPeersField unconfirmedField() {
        return unconfirmed.isEmpty() ? null : new UnconfirmedPeersField(IntList.copyOf(unconfirmed));
    }

    /** Starts or ends the wait. A Kafka controller lists no peers, so its first response ends the wait. */
    void onHeartbeat(BrokerHeartbeatResponse response) {
        if (state == State.ENDED || response.isFenced()) {
            return;
        }
        UnconfirmedPeersField peers = UnconfirmedPeersField.in(response);
        awaited = peers == null ? List.of() : peers.brokerIds();
        if (awaited.isEmpty()) {
            stop();
        } else if (state == State.NOT_STARTED) {
            LOG.info("Broker {} will report ready once brokers {} have connected to it", brokerId, awaited);
            state = State.WAITING;
            timeout.startIn(Nanos.ofSeconds(MAX_WAIT_SECONDS));
        }
    }

    private void onTimeout() {
        LOG.warn("Brokers {} did not connect to broker {} within {} seconds, so readiness no longer waits for them."
                + " Check this broker's advertised.listeners, DNS record, certificate and firewall.", awaited,
                brokerId, MAX_WAIT_SECONDS);
        stop();
    }

    /** What readiness waits for; empty once the wait has ended. */
    Optional<String> whyNotReady() {
        return switch (state) {
            case NOT_STARTED -> Optional.of("the broker is waiting for a heartbeat response");
            case WAITING -> Optional.of("brokers " + awaited + " have not connected to this broker yet");
            case ENDED -> Optional.empty();
        };
    }

    /** Ends the wait. */
    void stop() {
        state = State.ENDED;
        timeout.stop();
    }
}
