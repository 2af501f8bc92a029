package dev.seedlog.node.clock;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.quorum.raft.PeerClocks;
import dev.seedlog.quorum.raft.PeerClocks.Reading;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.wire.frame.Dialect;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link ClusterClock} of each event loop up to date, and logs when this node's clock disagrees with the
 * cluster. Runs on the control loop.
 *
 * <p>The clocks of the voters and registered brokers count, unless they are known to run Kafka. After a start, nothing
 * expires until all of these clocks are known, a majority of them agree, or {@link #MAX_WAIT_MS} has passed. A sole
 * node therefore never waits.
 */
public final class ClockMonitor {

    /** How long a node waits for the other clocks, from the time at which it has caught up with the metadata. */
    public static final long MAX_WAIT_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClockMonitor.class);
    private static final long CHECK_INTERVAL_NANOS = Nanos.ofSeconds(5);

    /** The states, in order. Any state can be followed by STOPPED, and WAITING may be skipped. */
    private enum State {
        /** The metadata is not loaded, so the other nodes are unknown. */
        NEW,
        /** Too few clocks are known, and nothing expires. */
        WAITING,
        /** Expiration follows the median of the known clocks. */
        FOLLOWING,
        /** The node is stopping, and the shards accept no more updates. */
        STOPPED
    }

    private final ClusterClock clock;
    private final int nodeId;
    private final PeerClocks peers;
    private final Consumer<PeerTimes> shards;
    private final Probes probes;
    private final Dialect dialect;
    private final Timer timer;
    private State state = State.NEW;
    /** The sources of {@link #peerIds}. Most metadata changes affect neither. */
    private @Nullable ClusterImage lastCluster;
    private VoterSet lastVoters = VoterSet.EMPTY;
    /** The other nodes whose clocks count. */
    private Set<Integer> peerIds = new TreeSet<>();
    private long waitEndNanos;
    /** What the event loops were last told. */
    private PeerTimes published = PeerTimes.UNKNOWN;
    /** Whether the last log message said that this node's clock disagrees with the cluster. */
    private boolean isDeviationLogged;

    /**
     * @param clock the control loop's clock
     * @param shards passes new times to the shards' clocks
     */
    public ClockMonitor(ShardEnv env, ClusterClock clock, int nodeId, PeerClocks peers, Consumer<PeerTimes> shards) {
        this.clock = clock;
        this.nodeId = nodeId;
        this.peers = peers;
        this.shards = shards;
        this.probes = env.probes();
        this.dialect = Dialect.of(env);
        this.timer = env.timers().create("cluster clock check", this::update);
        peers.whenChanged(this::update);
    }

    /** Updates the set of nodes whose clocks count. The first call starts the wait. */
    public void onNodes(ClusterImage cluster, VoterSet voters) {
        if (cluster == lastCluster && voters.equals(lastVoters)) {
            return;
        }
        lastCluster = cluster;
        lastVoters = voters;
        Set<Integer> ids = new TreeSet<>();
        voters.voters().forEach(voter -> ids.add(voter.key().id()));
        cluster.controllers().values().stream().filter(controller -> !controller.isSeedlog()).map(ControllerImage::id)
                .forEach(ids::remove);
        cluster.brokers().values().stream().filter(BrokerImage::isSeedlog).map(BrokerImage::id).forEach(ids::add);
        ids.remove(nodeId);
        // A node that imitates Kafka exchanges no clocks, and so has none to wait for.
        peerIds = dialect == Dialect.SEEDLOG ? ids : new TreeSet<>();
        if (state == State.NEW) {
            start();
        }
        update();
    }

    /** Stops updating the clocks, which continue with their last readings. */
    public void stop() {
        state = State.STOPPED;
        timer.stop();
    }

    private void start() {
        List<Reading> readings = peers.refresh(peerIds);
        if (isConclusive(readings)) {
            state = State.FOLLOWING;
        } else {
            state = State.WAITING;
            waitEndNanos = clock.nanoTime() + Nanos.ofMillis(MAX_WAIT_MS);
            probes.report(LOG, new NodeEvent.AwaitsClocks(readings.size() + 1, peerIds.size() + 1, MAX_WAIT_MS));
        }
    }

    private void update() {
        if (state == State.NEW || state == State.STOPPED) {
            return;
        }
        List<Reading> readings = peers.refresh(peerIds);
        long leftNanos = waitEndNanos - clock.nanoTime();
        if (state == State.WAITING && (leftNanos <= 0 || isConclusive(readings))) {
            state = State.FOLLOWING;
            probes.report(LOG, new NodeEvent.EndedClockWait(readings.size() + 1, peerIds.size() + 1, leftNanos <= 0));
        }
        PeerTimes times = PeerTimes.of(state == State.WAITING, readings);
        if (!times.isCloseTo(published)) {
            published = times;
            clock.follow(times);
            shards.accept(times);
        }
        logDeviation();
        timer.startIn(state == State.WAITING ? Math.min(leftNanos, CHECK_INTERVAL_NANOS) : CHECK_INTERVAL_NANOS);
    }

    /** Whether the missing clocks, if there are any, could not change the median by more than the tolerance. */
    private boolean isConclusive(List<Reading> readings) {
        if (readings.size() == peerIds.size()) {
            return true;
        }
        long ownOffsetMs = clock.epochMillis() - Nanos.toMillis(clock.nanoTime());
        long medianOffsetMs = PeerTimes.of(false, readings).wall().median(ownOffsetMs);
        long agreeing = readings.stream().filter(reading -> agree(reading.wallOffsetMs(), medianOffsetMs)).count()
                + (agree(ownOffsetMs, medianOffsetMs) ? 1 : 0);
        return 2 * agreeing > peerIds.size() + 1;
    }

    private static boolean agree(long offsetMs, long otherOffsetMs) {
        return Math.abs(offsetMs - otherOffsetMs) <= ClusterClock.TOLERANCE_MS;
    }

    private void logDeviation() {
        long leadMs = clock.epochMillis() - clock.clusterMillis();
        boolean deviates = leadMs != 0;
        if (state == State.WAITING || deviates == isDeviationLogged) {
            return;
        }
        isDeviationLogged = deviates;
        if (deviates) {
            LOG.warn(ClusterClock.describeLead(leadMs));
        } else {
            LOG.info("The wall clock agrees with the median of the cluster's clocks again");
        }
    }
}
