package dev.seedlog.sim.draw;

import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.SimOptions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Everything that a seed draws before its run starts. Each seed leaves some things out, so that others have more effect
 * (swarm testing).
 *
 * @param world the properties of the simulated world
 * @param topology the nodes
 * @param node additional configurations of the nodes
 * @param work the clients' workload
 * @param faults the faults
 * @param faultNanos the time until the faults end
 * @param features the initial features
 * @param beyondBudget whether acknowledged records with acks=all may be lost
 */
public record SwarmConfig(SimOptions world, SimTopology topology, Map<String, String> node, WorkloadPlan work,
        FaultMix faults, long faultNanos, ClusterFeatures features, boolean beyondBudget) {

    /** The configuration for flushed acknowledgements. */
    public static final String FLUSHED_ACKS = "seedlog.fsync.acks";

    /** The configuration for authorization by ACLs. */
    public static final String AUTHORIZER = "authorizer.class.name";

    /** The configuration for the time over which clients accumulate unused quota. */
    public static final String QUOTA_WINDOWS = "quota.window.num";

    /** The configuration for the number of shards. */
    public static final String SHARDS = "seedlog.shards";

    /** The first log directory of each node; most have no other. */
    public static final String FIRST_LOG_DIR = "/data";

    /** The configuration for the log directories. */
    public static final String LOG_DIRS = "log.dirs";

    private static final String MIN_ISR = "min.insync.replicas";
    private static final String SEGMENT_BYTES = "internal.segment.bytes";

    /** Copies the settings. */
    public SwarmConfig {
        node = new TreeMap<>(node);
    }

    /** The log directories of each node. */
    public List<String> logDirs() {
        return List.of(node.getOrDefault(LOG_DIRS, FIRST_LOG_DIR).split(","));
    }

    /** This configuration with another workload. */
    SwarmConfig withWork(WorkloadPlan other) {
        return new SwarmConfig(world, topology, node, other, faults, faultNanos, features, beyondBudget);
    }

    /** This configuration with other faults. */
    SwarmConfig withFaults(FaultMix others) {
        return new SwarmConfig(world, topology, node, work, others, faultNanos, features, beyondBudget);
    }

    /** This configuration without some kinds of faults. */
    public SwarmConfig without(Set<FaultKind> kinds) {
        SimOptions.NetworkOptions links = world.network();
        SimOptions rest = world.withNetwork(new SimOptions.NetworkOptions(links.minLatencyNanos(),
                links.maxLatencyNanos(), kinds.contains(FaultKind.SLOW_PERIODS) ? 0 : links.slowLinkPermille(),
                kinds.contains(FaultKind.CHUNKS) ? 0 : links.chunkedPermille(), links.bytesPerMilli(),
                links.windowBytes(), links.queueLimitBytes()));
        if (kinds.contains(FaultKind.RARE_PATHS)) {
            rest = rest.withBuggify(0);
        }
        return new SwarmConfig(rest, topology, node, work, faults.without(kinds), faultNanos, features, beyondBudget);
    }

    /** This configuration, within or beyond the fault budget. */
    SwarmConfig beyondBudget(boolean beyond) {
        return new SwarmConfig(world, topology, node, work, faults, faultNanos, features, beyond);
    }

    /** This configuration with other initial features. */
    SwarmConfig beginningWith(ClusterFeatures others) {
        return new SwarmConfig(world, topology, node, work, faults, faultNanos, others, beyondBudget);
    }

    /** Whether a node has to be formatted before its first start. */
    public boolean wantsFormat(Topology.Member member) {
        return topology.wantsFormat(member) || !topology.changingVoters() && member.is(ProcessRole.CONTROLLER)
                && !features.equals(ClusterFeatures.LATEST);
    }

    /** The settings that decide what may be lost, in one line. */
    public String summary() {
        long controllers = topology.members().stream().filter(each -> each.is(ProcessRole.CONTROLLER)).count();
        long brokers = topology.members().stream().filter(each -> each.is(ProcessRole.BROKER)).count();
        String segments = work.topics().stream()
                .map(topic -> topic.name() + " " + topic.configs().getOrDefault(SEGMENT_BYTES, "default"))
                .collect(Collectors.joining(", "));
        return "controllers " + controllers + ", brokers " + brokers + ", replicas " + topology.replicas()
                + ", min.insync.replicas " + topology.replication().getOrDefault(MIN_ISR, "1") + ", " + FLUSHED_ACKS
                + " " + flushedAcks() + ", " + (beyondBudget ? "beyond" : "within") + " the fault budget, "
                + SEGMENT_BYTES + " " + segments;
    }

    /** Whether acknowledgements wait for a flush. */
    public boolean flushedAcks() {
        return Boolean.parseBoolean(node.get(FLUSHED_ACKS));
    }
}
