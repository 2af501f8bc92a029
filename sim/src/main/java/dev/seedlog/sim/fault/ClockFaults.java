package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Injects clock faults into nodes and clients. */
final class ClockFaults {

    private static final long SECOND = 1_000 * FaultSite.MILLI;
    private static final long MAX_NANOS = 3 * 3_600 * SECOND;
    private static final long LEAP_NANOS = 30 * 24 * 3_600 * SECOND;
    /** Shorter than a node's wait for the other clocks, after which the node may have to trust its own clock. */
    private static final long WRONG_START_NANOS = 20 * SECOND;
    private static final int WRONG_START_ONE_IN = 2;
    private static final int SEEN_WITHIN_MS = 4_000;
    private static final int[] DRIFTS_PPM = {100, 1_000, 20_000, 200_000};
    private static final long[] JUMPS_NANOS = {5 * FaultSite.MILLI, SECOND, 60 * SECOND, 3_600 * SECOND};

    private final FaultSite site;
    private final ServerCluster cluster;
    private final ClusterEvents events;
    private final boolean isMixed;
    private final Consumer<ServerNode> restart;
    private final Set<SimNode> drifting = new LinkedHashSet<>();
    private boolean hasStartedWrong;

    /** @param isMixed whether some nodes imitate Kafka */
    ClockFaults(FaultSite site, ServerCluster cluster, ClusterEvents events, boolean isMixed,
            Consumer<ServerNode> restart) {
        this.site = site;
        this.cluster = cluster;
        this.events = events;
        this.isMixed = isMixed;
        this.restart = restart;
    }

    FaultOutcome drift(SimNode machine, RandomSource random) {
        int max = DRIFTS_PPM[random.nextInt(DRIFTS_PPM.length)];
        machine.clock().setDrift(random.nextInt(2 * max + 1) - max);
        drifting.add(machine);
        return seenSoon(FaultKind.CLOCK_DRIFT);
    }

    FaultOutcome forward(SimNode machine, RandomSource random) {
        machine.clock().jumpWall(jump(random));
        return seenSoon(FaultKind.CLOCK_FORWARD);
    }

    /**
     * Often sets a node's clock far beyond the default retention time for some seconds, either for a restart, or while
     * the node runs. The second kind is not limited to one node, so the node must have started before.
     */
    FaultOutcome forward(ServerNode server, RandomSource random) {
        if (startsWrong(random)) {
            return restartWithError(server, FaultKind.CLOCK_FORWARD, LEAP_NANOS);
        }
        SimNode machine = server.node();
        if (random.fork("leap").nextInt(2) == 0 || (!server.isRegistered() && !server.isActiveController())) {
            return forward(machine, random);
        }
        machine.clock().setTransientError(LEAP_NANOS);
        return site.episodes().begin(FaultKind.CLOCK_FORWARD, SECOND * (1 + random.nextInt(20)),
                () -> machine.clock().setTransientError(0));
    }

    FaultOutcome back(SimNode machine, RandomSource random) {
        machine.clock().jumpWall(-jump(random));
        return seenSoon(FaultKind.CLOCK_BACK);
    }

    /** Sometimes restarts the node with a clock that is behind by more than the default retention time. */
    FaultOutcome back(ServerNode server, RandomSource random) {
        return startsWrong(random) ? restartWithError(server, FaultKind.CLOCK_BACK, -LEAP_NANOS)
                : back(server.node(), random);
    }

    private boolean startsWrong(RandomSource random) {
        if (random.fork("start").nextInt(WRONG_START_ONE_IN) != 0) {
            return false;
        }
        boolean isOutvoted = !hasStartedWrong && !isMixed
                && cluster.nodes().stream().filter(ServerNode::isServing).count() >= 3;
        return !site.excuses(FaultExcuse.WRONG_CLOCK_IS_OUTVOTED, !isOutvoted);
    }

    private FaultOutcome restartWithError(ServerNode server, FaultKind kind, long errorNanos) {
        hasStartedWrong = true;
        SimNode machine = server.node();
        machine.clock().setErrorAtNextStart(errorNanos);
        int incarnation = machine.incarnation();
        restart.accept(server);
        // Only a leader applies retention, and the restart has cost the node its leaderships.
        events.once(() -> machine.incarnation() > incarnation && server.isServing() && leaderBefore(server).isPresent(),
                WRONG_START_NANOS / 2, () -> leaderBefore(server).ifPresent(restart));
        return site.episodes().begin(kind, WRONG_START_NANOS, () -> {
            machine.clock().setErrorAtNextStart(0);
            machine.clock().setTransientError(0);
        });
    }

    /** A broker whose shutdown makes the given node the leader of a client's partition. */
    private Optional<ServerNode> leaderBefore(ServerNode server) {
        return cluster.metadata().newest().topics().byId().values().stream()
                .filter(topic -> !InternalTopics.contains(topic.name()))
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(partition -> isNextLeader(partition, server.id())).findFirst()
                .flatMap(partition -> cluster.broker(partition.leader()));
    }

    private static boolean isNextLeader(PartitionImage partition, int brokerId) {
        for (int replica : partition.replicas()) {
            if (replica != partition.leader() && partition.isr().containsInt(replica)) {
                return replica == brokerId && partition.hasLeader();
            }
        }
        return false;
    }

    /** Repairs all clocks. Otherwise, a timeout could expire on one side long before the other side expects it. */
    void end() {
        drifting.forEach(machine -> machine.clock().setDrift(0));
    }

    private FaultOutcome seenSoon(FaultKind kind) {
        return site.episodes().begin(kind, SEEN_WITHIN_MS * FaultSite.MILLI, () -> {});
    }

    private long jump(RandomSource random) {
        long max = JUMPS_NANOS[random.nextInt(JUMPS_NANOS.length)];
        return Math.min(MAX_NANOS, max / FaultSite.PERMILLE * (1 + random.nextInt(2 * FaultSite.PERMILLE)));
    }
}
