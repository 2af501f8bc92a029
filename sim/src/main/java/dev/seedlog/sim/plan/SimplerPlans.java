package dev.seedlog.sim.plan;

import dev.seedlog.base.Nanos;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.engine.SimOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Generates shrinking candidates, each of which is one step simpler than a given {@link Plan}. A correct broker passes
 * every candidate, so the simplification itself never causes a violation. Removing a fault's target also removes the
 * fault.
 */
public final class SimplerPlans {

    /** Topics are created and the first records are sent before this time. */
    private static final int EARLIEST_FAULT_MS = 1_000;
    private static final int FEW_NODES = 3;
    /** The configurations that switch on a feature of the nodes, and the optional clients that use it. */
    private static final List<String> SWITCHES =
            List.of(RunSettings.AUTHORIZER, RunSettings.QUOTA_WINDOWS, RunSettings.LOG_DIRS);

    private SimplerPlans() {
    }

    /** The plan up to a time. Its run is the same until then. */
    public static Plan endingAt(Plan plan, long nanos) {
        return plan.withSettings(plan.settings().withDurationNanos(nanos)).withFaults(plan.faults().stream()
                .filter(fault -> !(fault instanceof Scheduled at) || Nanos.ofMillis(at.atMs()) < nanos).toList());
    }

    /** The plan without some of its {@link Plan#clientIds}. */
    public static Plan withoutClients(Plan plan, Collection<String> ids) {
        WorkloadPlan workload = plan.workload().retainClients(client -> !ids.contains(client.id()));
        List<OptionalClient> optional =
                OptionalClient.of(plan).stream().filter(each -> ids.contains(each.id())).toList();
        return withPossibleFaults(plan.withWorkload(workload).withSettings(plan.settings().withoutClients(optional)));
    }

    /**
     * The plans with fewer features, nodes or partitions, a calmer world, or simpler faults; the largest steps first.
     */
    public static List<Plan> of(Plan plan) {
        return Stream.of(fewerFeatures(plan), smallerClusters(plan), fewerPartitions(plan), simplerFaults(plan))
                .flatMap(plans -> plans).map(SimplerPlans::withPossibleFaults).filter(each -> !each.equals(plan))
                .distinct().toList();
    }

    private static Stream<Plan> fewerFeatures(Plan plan) {
        RunSettings settings = plan.settings();
        List<RunSettings> simpler = new ArrayList<>();
        SWITCHES.forEach(key -> simpler.add(settings.without(key)));
        simpler.add(settings.with(Map.of(RunSettings.SHARDS, "1")));
        simpler.add(settings.withWorld(SimOptions.calm()));
        if (!plan.workload().has(ClusterPlan.class)) {
            simpler.add(settings.withFeatures(ClusterFeatures.LATEST));
        }
        Plan withoutBalancer = plan.withTopology(plan.topology().withReplication(BalancerGenerator.AUTOMATIC, null));
        return Stream.concat(Stream.of(TierGenerator.removeFrom(plan), withoutBalancer),
                simpler.stream().map(plan::withSettings));
    }

    /** Each smaller topology, with each assignment of the faults to its nodes that keeps their order. */
    private static Stream<Plan> smallerClusters(Plan plan) {
        List<Plan> plans = new ArrayList<>();
        for (SimTopology topology : smaller(plan.topology())) {
            int nodes = topology.members().size();
            List<ClusterPlan> operators = plan.workload().clients(ClusterPlan.class).stream()
                    .flatMap(operator -> OperatorPlanGenerator.fitted(operator, topology).stream()).toList();
            Plan moved = plan.withTopology(topology).withWorkload(plan.workload().withOperators(operators));
            for (int shift = 0; shift < (nodes < plan.topology().members().size() ? nodes : 1); shift++) {
                int by = shift;
                plans.add(withTargets(moved, target -> renumbered(target, id -> (id - 1 + by) % nodes + 1)));
            }
        }
        return plans.stream();
    }

    private static List<SimTopology> smaller(SimTopology topology) {
        int nodes = topology.members().size();
        List<SimTopology> smaller = new ArrayList<>(List.of(SimTopology.SOLE));
        for (int brokers = 2; brokers <= FEW_NODES && brokers < nodes; brokers++) {
            smaller.add(topology.on(Topology.of(1, brokers, 1)));
        }
        if (nodes > FEW_NODES) {
            smaller.add(topology.on(Topology.combined(FEW_NODES)));
        }
        smaller.add(topology.on(new Topology(topology.members(), false)));
        return smaller;
    }

    private static Target renumbered(Target target, UnaryOperator<Integer> ids) {
        if (target instanceof Target.MetadataLog log) {
            return new Target.MetadataLog(ids.apply(log.nodeId()));
        }
        return target instanceof Target.Node node ? new Target.Node(ids.apply(node.id())) : target;
    }

    private static Stream<Plan> fewerPartitions(Plan plan) {
        WorkloadPlan workload = plan.workload();
        Set<String> named = workload.namedTopics();
        List<Plan> plans = new ArrayList<>();
        for (TopicPlan topic : workload.topics()) {
            // Administrators and optional clients use the first topic without naming it.
            if (!named.contains(topic.name()) && !topic.equals(workload.topics().get(0))) {
                plans.add(plan.withWorkload(workload.withoutTopic(topic.name())));
            }
        }
        Plan single = withTargets(plan.withWorkload(workload.withOnePartitionInEachTopic()),
                target -> target instanceof Target.Leader leader && workload.hasTopic(leader.topic())
                        ? new Target.Leader(leader.topic(), 0) : target);
        plans.add(single);
        return plans.stream();
    }

    private static Stream<Plan> simplerFaults(Plan plan) {
        int firstMs = plan.faults().stream().mapToInt(fault -> fault instanceof Scheduled at ? at.atMs()
                : Integer.MAX_VALUE).min().orElse(Integer.MAX_VALUE);
        int slackMs = firstMs == Integer.MAX_VALUE ? 0 : firstMs - EARLIEST_FAULT_MS;
        Stream<Plan> earlier = Stream.of(slackMs, slackMs / 2).filter(byMs -> byMs >= EARLIEST_FAULT_MS)
                .map(byMs -> endingAt(withEach(plan, fault -> fault.at(fault.atMs() - byMs)),
                        plan.settings().durationNanos() - Nanos.ofMillis(byMs)));
        return Stream.concat(earlier, Stream.of(withEach(plan, Scheduled::atOnce)));
    }

    private static Plan withTargets(Plan plan, UnaryOperator<Target> targets) {
        return withEach(plan, fault -> fault.hitting(targets.apply(fault.target())));
    }

    private static Plan withEach(Plan plan, UnaryOperator<Scheduled> change) {
        return plan.withFaults(
                plan.faults().stream().map(fault -> fault instanceof Scheduled at ? change.apply(at) : fault).toList());
    }

    private static Plan withPossibleFaults(Plan plan) {
        return plan.withFaults(plan.faults().stream().filter(new PlanCheck(plan)::hasTargetOf).toList());
    }
}
