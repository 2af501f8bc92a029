package dev.seedlog.sim.plan;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.engine.SimOptions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The complete input of a simulated run. Equal plans produce identical traces. Plans are generated from a seed
 * ({@link PlanGenerator}) or by jqwik arbitraries in property tests.
 *
 * <p>Any list of faults is valid. Each fault is checked at injection time against the fault budget (the faults that the
 * cluster must tolerate), and a fault whose target does not exist is skipped.
 *
 * @param topology the nodes
 * @param settings the configuration of the nodes and the simulated environment
 * @param workload the topics and the clients
 * @param faults the faults; those with equal times are injected in the order of the list
 * @param noiseSeed the seed for all remaining randomness: network and disk delays, and the random choices of nodes and
 *     clients
 */
public record Plan(
        SimTopology topology, RunSettings settings, WorkloadPlan workload, List<Fault> faults, long noiseSeed) {
    static final String CLUSTER_ID = "seedlog.cluster.id";

    private static final int MIN_VOTERS = 3;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String SEGMENT_BYTES = "internal.segment.bytes";

    /** Copies the list. */
    public Plan {
        faults = List.copyOf(faults);
    }

    /** A plan without clients and faults, for a cluster that a test drives itself. */
    public static Plan idle(SimTopology topology, RunSettings settings, long noiseSeed) {
        return new Plan(topology, settings, WorkloadPlan.NONE, List.of(), noiseSeed);
    }

    Plan withTopology(SimTopology other) {
        return new Plan(other, settings, workload, faults, noiseSeed);
    }

    /** This plan with other settings. */
    public Plan withSettings(RunSettings others) {
        return new Plan(topology, others, workload, faults, noiseSeed);
    }

    /** This plan with another workload. */
    public Plan withWorkload(WorkloadPlan other) {
        return new Plan(topology, settings, other, faults, noiseSeed);
    }

    /** This plan with other faults. */
    public Plan withFaults(List<Fault> others) {
        return new Plan(topology, settings, workload, others, noiseSeed);
    }

    /** This plan with other noise. */
    public Plan withNoiseSeed(long other) {
        return new Plan(topology, settings, workload, faults, other);
    }

    /** This plan without the faults of some kinds. */
    public Plan without(Set<FaultKind> kinds) {
        return withFaults(faults.stream().filter(fault -> !kinds.contains(fault.kind())).toList());
    }

    /** The ids of the workload's clients, and then those of the optional ones. */
    public List<String> clientIds() {
        return Stream.concat(workload.clientIds().stream(), OptionalClient.of(this).stream().map(OptionalClient::id))
                .toList();
    }

    /** Whether the plan has a fault of this kind. */
    public boolean has(FaultKind kind) {
        return faults.stream().anyMatch(fault -> fault.kind() == kind);
    }

    /** The options of the simulated world: those of the settings, with the link conditions among the faults. */
    public SimOptions worldOptions() {
        return settings.world().withLinkConditions(permille(FaultKind.SLOW_PERIODS), permille(FaultKind.CHUNKS));
    }

    private int permille(FaultKind kind) {
        return faults.stream()
                .mapToInt(
                        fault -> fault instanceof Fault.LinkCondition link && link.kind() == kind ? link.permille() : 0)
                .max()
                .orElse(0);
    }

    /**
     * Whether the fault budget allows corrupting the node's metadata log. True if the node is not a controller, or is
     * one of at least three controllers that all keep their ports.
     */
    public boolean mayCorruptMetadataOf(int nodeId) {
        return !topology.nodes().member(nodeId).isController()
                || (topology.portChangingController() == 0 && topology.nodes().controllers().size() >= MIN_VOTERS);
    }

    /** Whether a replica that has lost records can win only an unclean election, if its partition has others. */
    public boolean hasSafeElections() {
        return !topology.isMixed()
                && settings.features().levels().getOrDefault(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 0) > 0;
    }

    /** Whether a node has to be formatted before its first start. */
    public boolean wantsFormat(Topology.Member member) {
        if (settings.node().containsKey(CLUSTER_ID) && !topology.changingVoters()
                && settings.features().equals(ClusterFeatures.LATEST)) {
            return false;
        }
        if (topology.wantsFormat(member)) {
            return true;
        }
        return !topology.changingVoters() && member.is(ProcessRole.CONTROLLER)
                && !settings.features().equals(ClusterFeatures.LATEST);
    }

    /** The cluster and the settings that decide what may be lost, in one line. */
    public String summary() {
        String segments = workload.topics().stream()
                .map(topic -> topic.name() + " " + topic.configs().getOrDefault(SEGMENT_BYTES, "default"))
                .collect(Collectors.joining(", "));
        return describeCluster() + ", " + describeDurability() + ", " + SEGMENT_BYTES + " " + segments;
    }

    /** The numbers of controllers, brokers and replicas. */
    public String describeCluster() {
        long controllers = topology.members().stream().filter(each -> each.is(ProcessRole.CONTROLLER)).count();
        long brokers = topology.members().stream().filter(each -> each.is(ProcessRole.BROKER)).count();
        return "controllers " + controllers + ", brokers " + brokers + ", replicas " + topology.replicas()
                + (topology.isMixed() ? ", mixed with Kafka" : "");
    }

    /** The settings that decide what may be lost. */
    public String describeDurability() {
        return MIN_ISR + " " + topology.replication().getOrDefault(MIN_ISR, "unset") + ", " + RunSettings.FLUSHED_ACKS
                + " " + settings.flushedAcks() + ", " + (settings.beyondBudget() ? "beyond" : "within")
                + " the fault budget";
    }
}
