package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Target;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into a partition's leader and then into the next leader, because replica logs are most likely to
 * diverge during leader changes.
 */
final class LeaderFaults {

    private static final long SECOND = 1_000 * FaultSite.MILLI;
    private static final int LONGEST_BAD_RETURN_MS = 5_000;
    private static final FaultOutcome NO_LEADER = FaultOutcome.incomplete("the partition had no leader");
    private static final FaultOutcome NO_SUCCESSOR = FaultOutcome.incomplete("no successor was elected in time");

    private final FaultSite site;
    private final CommittedMetadata metadata;
    private final ClusterEvents moments;
    private final TargetedFaults faults;
    /** A ninth of the broker session timeout, or one second by default. The steps of a fault scale with it. */
    private final long tickNanos;
    /** How long a fault waits for an election. */
    private final long patienceNanos;
    private long freeAtNanos;

    LeaderFaults(FaultSite site, CommittedMetadata metadata, ClusterEvents moments, TargetedFaults faults,
            long sessionTimeoutNanos) {
        this.site = site;
        this.metadata = metadata;
        this.moments = moments;
        this.faults = faults;
        this.tickNanos = sessionTimeoutNanos / 9;
        this.patienceNanos = 25 * tickNanos;
    }

    /** A replicated partition. */
    private record PartitionId(Uuid topic, int partition) {
    }

    /**
     * Kills the leader, then the next one after its election or after the first one has restarted. If the fault budget
     * allows, the leader and a follower lose power together instead.
     */
    FaultOutcome chain(Target.Leader role, RandomSource random) {
        if (tryDoublePowerCut(idOf(role), random)) {
            site.episodes().happened(FaultKind.FAILOVER_CHAIN);
            return FaultOutcome.HIT;
        }
        if (random.nextInt(2) == 0) {
            faults.slowLinks(ProcessRole.BROKER, 10 * SECOND, random);
        }
        return hit(idOf(role), 1, 2 + random.nextInt(3), random);
    }

    /**
     * Cuts the power of two ISR members, and kills the third. The controller notices a kill sooner than a power
     * failure, so the intact replica leaves the ISR first, and does not become an eligible leader replica.
     */
    private boolean tryDoublePowerCut(PartitionId target, RandomSource random) {
        PartitionImage partition = partition(target);
        if (partition == null || !partition.hasLeader()) {
            return false;
        }
        List<Integer> followers = partition.isr().stream().filter(id -> id != partition.leader()).toList();
        if (followers.size() != 2 || !faults.mayCutPowerOfBoth(partition.leader(), followers.get(0))) {
            return false;
        }
        long downNanos = tickNanos * (1 + random.nextInt(12));
        faults.cutPowerOfBoth(partition.leader(), followers.get(0), downNanos);
        faults.kill(followers.get(1), downNanos + FaultSite.duration(random, LONGEST_BAD_RETURN_MS));
        return true;
    }

    private FaultOutcome hit(PartitionId target, int number, int max, RandomSource random) {
        PartitionImage partition = partition(target);
        if (partition == null || !partition.hasLeader()) {
            return NO_LEADER;
        }
        int leader = partition.leader();
        long epoch = brokerEpoch(leader);
        if (random.nextInt(2) == 0) {
            // After its restart, the first leader finds no replica to fetch from.
            faults.cutOff(leader, ProcessRole.BROKER, FaultSite.duration(random, LONGEST_BAD_RETURN_MS));
        }
        faults.crash(leader, random);
        if (number == 2) {
            site.episodes().happened(FaultKind.FAILOVER_CHAIN);
        }
        boolean untilBack = random.nextInt(3) > 0;
        var outcome = new FaultOutcome.Pending(NO_SUCCESSOR);
        if (number < max) {
            moments.once(() -> anotherLeads(target, leader) && (!untilBack || isBack(leader, epoch)), patienceNanos,
                    () -> moments.in(TargetedFaults.shortly(random),
                            () -> outcome.set(hit(target, number + 1, max, random))));
        }
        return number > 1 ? FaultOutcome.HIT : outcome;
    }

    /**
     * Partitions a leader from its followers, and later from the controller, but not from clients: it continues to
     * accept records while another leader is elected. When it is back in the ISR, its successor fails.
     */
    FaultOutcome isolate(Target.Leader role, RandomSource random) {
        PartitionId target = idOf(role);
        if (site.world().nowNanos() < freeAtNanos) {
            return FaultOutcome.skipped("an earlier isolated-leader is in progress");
        }
        // Two concurrent faults of this kind could leave no available leader.
        freeAtNanos = site.world().nowNanos() + 2 * patienceNanos;
        int leader = requireNonNull(partition(target)).leader();
        if (random.nextInt(2) == 0) {
            // Right after the election, no follower has fetched in the new epoch.
            faults.kill(leader, FaultSite.MILLI);
            var outcome = new FaultOutcome.Pending(NO_SUCCESSOR);
            moments.once(() -> anotherLeads(target, leader), patienceNanos,
                    () -> outcome.set(isolateLeader(target, random)));
            return outcome;
        }
        return isolateLeader(target, random);
    }

    private FaultOutcome isolateLeader(PartitionId target, RandomSource random) {
        PartitionImage partition = partition(target);
        if (partition == null || !partition.hasLeader()) {
            return NO_LEADER;
        }
        int leader = partition.leader();
        long nanos = tickNanos * (10 + random.nextInt(15));
        List<Episodes.Episode> cuts = new ArrayList<>(List.of(faults.cutOff(leader, ProcessRole.BROKER)));
        switch (random.nextInt(3)) {
            case 0 -> moments.in(FaultSite.MILLI * (50 + random.nextInt(500)),
                    () -> cuts.add(faults.cutOff(leader, ProcessRole.CONTROLLER)));
            case 1 -> moments.once(() -> isAlone(target, leader), nanos,
                    () -> moments.in(FaultSite.duration(random, 2_000), () -> faults.kill(leader, 3 * SECOND)));
            default -> faults.delay(leader, ProcessRole.CONTROLLER, nanos);
        }
        Runnable reunite = () -> {
            faults.slowLinks(ProcessRole.BROKER, patienceNanos, random);
            cuts.forEach(Episodes.Episode::end);
        };
        var outcome = new FaultOutcome.Pending(NO_SUCCESSOR);
        boolean atOnce = random.nextInt(2) == 0;
        moments.in(nanos + SECOND, reunite);
        moments.once(() -> anotherLeads(target, leader), nanos + patienceNanos, () -> {
            site.episodes().happened(FaultKind.ISOLATED_LEADER);
            outcome.set(FaultOutcome.HIT);
            if (atOnce) {
                // Before the new leader has appended more than the old one.
                moments.in(TargetedFaults.shortly(random), reunite);
            }
            moments.once(
                    () -> anotherLeads(target, leader) && requireNonNull(partition(target)).isr().containsInt(leader),
                    nanos + patienceNanos,
                    () -> moments.in(TargetedFaults.shortly(random), () -> hitNext(target, random)));
        });
        return outcome;
    }

    private void hitNext(PartitionId target, RandomSource random) {
        hit(target, 1, 1, random);
        freeAtNanos = site.world().nowNanos();
    }

    /** The topic must exist. Its id tells it from a later topic of the same name. */
    private PartitionId idOf(Target.Leader role) {
        return new PartitionId(metadata.topicId(role.topic()), role.partition());
    }

    private @Nullable PartitionImage partition(PartitionId target) {
        return metadata.newest().topics().partition(target.topic(), target.partition());
    }

    private boolean anotherLeads(PartitionId target, int leader) {
        PartitionImage partition = partition(target);
        return partition != null && partition.hasLeader() && partition.leader() != leader;
    }

    private boolean isAlone(PartitionId target, int leader) {
        PartitionImage partition = partition(target);
        return partition != null && partition.isr().equals(List.of(leader));
    }

    private boolean isBack(int broker, long epochBefore) {
        MetadataImage image = metadata.newest();
        return image.cluster().isActive(broker) && brokerEpoch(broker) != epochBefore;
    }

    private long brokerEpoch(int broker) {
        BrokerImage registered = metadata.newest().cluster().broker(broker);
        return registered == null ? -1 : registered.epoch();
    }
}
