package dev.seedlog.sim.fault;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.plan.DisasterGenerator;
import dev.seedlog.sim.plan.FaultGenerator;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.FaultMix;
import dev.seedlog.sim.plan.FaultTargets;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanDefaults;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.plan.TierGenerator;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** Runs a seed with only one kind of fault, which is frequent, or with none. */
public final class SingleFault {

    private static final long MEAN_NANOS = 6_000_000_000L;
    private static final int IN_TURN_PERMILLE = 500;
    private static final long MAX_DOWN_NANOS = 1_000_000_000L;
    private static final int OFTEN_PERMILLE = 500;

    private SingleFault() {
    }

    /**
     * Runs a seed.
     *
     * @param kind the only kind; null for none
     */
    public static SeedResult run(long seed, FaultKind kind) {
        return SeedRun.run(plan(seed, kind));
    }

    private static Plan plan(long seed, FaultKind kind) {
        Plan generated = PlanGenerator.generate(seed, Focus.EVERYTHING);
        if (kind != null && kind.isOfStore() && !generated.settings().node().containsKey(RunSettings.STORE_URL)) {
            generated = TierGenerator.applyTo(generated, new SeededRandom(seed).fork("tiers"));
        }
        boolean replicated = losesRecords(kind) || kind != null && (kind.isOfClusters() || kind.isDisaster());
        WorkloadPlan work = withStaticVoters(generated.workload());
        Plan calm =
                new Plan(replicated ? cluster(kind) : SimTopology.SOLE, generated.settings().withBeyondBudget(false),
                        replicated ? work.forReplicas() : work, List.of(), seed);
        if (kind == null) {
            return calm;
        }
        if (kind == FaultKind.CORRUPT_PARTITION) {
            calm = DisasterGenerator.withFrequentFlushes(calm);
        }
        long meanNanos = kind == FaultKind.CLIENT_PAUSE ? MEAN_NANOS / 4 : MEAN_NANOS;
        FaultMix mix = new FaultMix(kind.lasting() ? Map.of() : Map.of(kind, meanNanos),
                kind.lasting() ? Map.of(kind, OFTEN_PERMILLE) : Map.of(), IN_TURN_PERMILLE, MAX_DOWN_NANOS);
        FaultGenerator generator =
                new FaultGenerator(new SeededRandom(seed).fork("faults"), mix, FaultTargets.of(calm));
        return calm.withFaults(generator.generate(calm.settings().durationNanos()));
    }

    private static boolean losesRecords(FaultKind kind) {
        return kind == FaultKind.LOST_DISK || kind == FaultKind.CARELESS_OPERATOR;
    }

    /** Removes the voter changes: they were generated for another cluster, which may have had dynamic voters. */
    private static WorkloadPlan withStaticVoters(WorkloadPlan work) {
        List<ClusterPlan> operators = new ArrayList<>();
        for (ClusterPlan generated : work.clients(ClusterPlan.class)) {
            List<ClusterAction> actions = new ArrayList<>(generated.actions());
            actions.removeAll(EnumSet.of(ClusterAction.ADD_VOTER, ClusterAction.REMOVE_VOTER));
            if (!actions.isEmpty()) {
                operators
                        .add(new ClusterPlan(generated.client(), generated.meanPauseNanos(), actions, generated.shape(),
                                generated.initialVersion()));
            }
        }
        return work.withOperators(operators);
    }

    /**
     * The smallest cluster that can have this fault. If a broker loses its disk, another one has a replica of each
     * partition.
     */
    private static SimTopology cluster(FaultKind kind) {
        if (kind == FaultKind.LATE_ISR_EXPANSION) {
            return PlanDefaults.topology(Topology.separate(1, 3), 3);
        }
        int controllers = kind == FaultKind.CONTROLLER_CHAIN || kind == FaultKind.BLACKOUT ? 3 : 1;
        int brokers = controllers > 1 ? 2 : 3;
        String min = kind == FaultKind.ISOLATED_LEADER || losesRecords(kind) ? "2" : "1";
        return new SimTopology(Topology.separate(controllers, brokers), 2, Map.of("default.replication.factor", "2",
                "offsets.topic.replication.factor", "2", "replica.lag.time.max.ms", "5000",
                "min.insync.replicas", min));
    }
}
