package dev.seedlog.sim.fault;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.plan.FaultKind;
import java.util.List;

/**
 * Injects faults into the leader of the metadata quorum, into the nodes that have elected it, or into all controllers.
 */
final class QuorumFaults {

    private static final long SECOND = 1_000 * FaultSite.MILLI;
    private static final long PATIENCE_NANOS = 15 * SECOND;

    private final FaultSite site;
    private final ClusterEvents moments;
    private final TargetedFaults faults;
    private long freeAtNanos;

    QuorumFaults(FaultSite site, ClusterEvents moments, TargetedFaults faults) {
        this.site = site;
        this.moments = moments;
        this.faults = faults;
    }

    /** Kills the active controller, then the next one after its election, or those that have elected it. */
    FaultOutcome chain(RandomSource random) {
        long now = site.world().nowNanos();
        if (faults.controllers().size() < 2 || moments.controller() == 0) {
            return FaultOutcome.skipped("it needs an active controller and a standby controller");
        }
        if (now < freeAtNanos) {
            return FaultOutcome.skipped("an earlier controller-chain is in progress");
        }
        var outcome = new FaultOutcome.Pending(FaultOutcome.incomplete("no successor was elected in time"));
        int max = 2 + random.nextInt(4);
        if (random.nextInt(2) == 0) {
            hit(1, max, random, outcome);
        } else {
            freeAtNanos = now + 3 * PATIENCE_NANOS;
            faults.slowLinks(ProcessRole.CONTROLLER, 2 * PATIENCE_NANOS, random);
            sway(1, max + 1, random, outcome);
        }
        return outcome;
    }

    /**
     * Partitions each leader from the other controllers until the next one is elected, so that its records are on a
     * minority when it leads again (figure 8 of the Raft paper).
     */
    private void sway(int number, int max, RandomSource random, FaultOutcome.Pending outcome) {
        int epoch = moments.epoch();
        Episodes.Episode cut = faults.cutOff(moments.controller(), ProcessRole.CONTROLLER);
        moments.in(PATIENCE_NANOS, cut::end);
        if (number == 2) {
            site.episodes().happened(FaultKind.CONTROLLER_CHAIN);
            outcome.set(FaultOutcome.HIT);
        }
        if (number == max) {
            freeAtNanos = site.world().nowNanos();
            return;
        }
        moments.once(() -> moments.epoch() > epoch, PATIENCE_NANOS, () -> {
            cut.end();
            moments.in(TargetedFaults.shortly(random), () -> sway(number + 1, max, random, outcome));
        });
    }

    private void hit(int number, int max, RandomSource random, FaultOutcome.Pending outcome) {
        int leader = moments.controller();
        int epoch = moments.epoch();
        long nanos = FaultSite.duration(random, 4_000);
        switch (random.nextInt(3)) {
            case 0 -> faults.kill(leader, nanos);
            case 1 -> faults.cutPower(leader, FaultSite.MILLI);
            default -> faults.cutOff(leader, ProcessRole.CONTROLLER, nanos + SECOND);
        }
        if (number == 2) {
            site.episodes().happened(FaultKind.CONTROLLER_CHAIN);
            outcome.set(FaultOutcome.HIT);
        }
        if (number < max) {
            moments.once(() -> moments.epoch() > epoch, PATIENCE_NANOS,
                    () -> elected(number + 1, max, random, outcome));
        }
    }

    private void elected(int number, int max, RandomSource random, FaultOutcome.Pending outcome) {
        int leader = moments.controller();
        if (random.nextInt(2) == 0) {
            // Only the nodes that have voted know the new epoch.
            faults.cutOff(leader, ProcessRole.CONTROLLER, FaultSite.duration(random, 4_000) + SECOND);
            faults.controllers().stream().filter(id -> id != leader)
                    .forEach(id -> faults.cutPower(id, FaultSite.MILLI));
        }
        moments.in(TargetedFaults.shortly(random), () -> hit(number, max, random, outcome));
    }

    /** Cuts the power of all controllers during a commit, or a moment later. */
    FaultOutcome blackout(RandomSource random) {
        List<Integer> all = faults.controllers();
        long before = moments.committedOffset();
        long delayNanos = random.nextInt(2) == 0 ? 0 : TargetedFaults.shortly(random);
        var outcome = new FaultOutcome.Pending(FaultOutcome.skipped("the quorum committed nothing in time"));
        moments.once(() -> moments.committedOffset() > before, PATIENCE_NANOS, () -> moments.in(delayNanos, () -> {
            all.forEach(id -> faults.cutPower(id, FaultSite.duration(random, 2_000)));
            site.episodes().happened(FaultKind.BLACKOUT);
            outcome.set(FaultOutcome.HIT);
        }));
        return outcome;
    }
}
