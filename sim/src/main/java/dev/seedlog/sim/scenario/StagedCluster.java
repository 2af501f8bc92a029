package dev.seedlog.sim.scenario;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.histories.Extras;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.draw.FaultMix;
import dev.seedlog.sim.draw.SimTopology;
import dev.seedlog.sim.draw.SwarmConfig;
import dev.seedlog.sim.fault.FaultBudget;
import dev.seedlog.sim.oracle.QuorumWatch;
import dev.seedlog.sim.oracle.ReplicaWatch;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.ConvergenceCheck;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.Clients;
import dev.seedlog.sim.workload.Recorder;
import dev.seedlog.sim.workload.WorkloadPlan;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A cluster for scenarios, without random faults and workloads. Its clients' history is recorded and checked as in a
 * {@link SeedRun}.
 */
public final class StagedCluster {

    private static final long SETTLE_NANOS = 2_000_000_000L;

    private final SimWorld world;
    private final Recorder recorder;
    private final ServerCluster cluster;
    private final FaultBudget budget;

    /**
     * The nodes of a cluster.
     *
     * @param roles the roles of each node; the first one has id 1
     * @param changingVoters whether voters are dynamic (KIP-853)
     * @param settings additional configurations of all nodes
     * @param features the initial features
     */
    public record Cast(List<Set<ProcessRole>> roles, boolean changingVoters, Map<String, String> settings,
            ClusterFeatures features) {
    }

    /** Creates the nodes without starting them. */
    public StagedCluster(long seed, SimOptions options, Cast cast) {
        world = new SimWorld(seed, options);
        SimTopology topology = new SimTopology(new Topology(members(cast.roles()), cast.changingVoters()), 1, Map.of());
        SwarmConfig config = new SwarmConfig(options, topology, cast.settings(),
                new WorkloadPlan(List.of(), List.of(), List.of(), List.of(), List.of()),
                new FaultMix(Map.of(), 0, 0), 0, cast.features(), false);
        cluster = new ServerCluster(world, new SeedlogNodes(), config, new Totals());
        recorder = new Recorder(world::nowNanos, Extras.of("seed", seed))
                .withTopicIds(cluster.metadata()::topicId);
        budget = new FaultBudget(cluster, config);
        new QuorumWatch(cluster.metadata());
        new ReplicaWatch(world, cluster, recorder);
        if (Boolean.parseBoolean(cast.settings().get("unclean.leader.election.enable"))) {
            recorder.beyondBudget();
        }
    }

    private static List<Topology.Member> members(List<Set<ProcessRole>> roles) {
        List<Topology.Member> members = new ArrayList<>();
        for (Set<ProcessRole> each : roles) {
            members.add(new Topology.Member(members.size() + 1, each));
        }
        return members;
    }

    /** Formats and starts the nodes. */
    public void start() {
        cluster.format();
        cluster.start();
    }

    /** The simulated world. */
    public SimWorld world() {
        return world;
    }

    /** The committed metadata. */
    public CommittedMetadata metadata() {
        return cluster.metadata();
    }

    /** Records the clients' operations. */
    public Recorder recorder() {
        return recorder;
    }

    /** The nodes, by id. */
    public List<ServerNode> nodes() {
        return cluster.nodes();
    }

    /** The bootstrap servers. */
    public List<HostPort> bootstrap() {
        return cluster.bootstrap();
    }

    /** Cuts the power of a node. The history notes whether records may be lost. */
    public void powerCut(ServerNode server) {
        if (!budget.allowsPowerCut(server)) {
            recorder.beyondBudget();
        }
        budget.powerCut(server);
        server.node().powerCut();
    }

    /** Cuts the power of a node, and replaces its disk by an empty one. */
    public void loseDisk(ServerNode server) {
        if (!budget.allowsLostDisk(server)) {
            recorder.beyondBudget();
        }
        budget.diskLost(server);
        server.node().powerCut();
        for (String directory : server.directories()) {
            server.node().disk().loseDirectory(directory);
            server.node().disk().provide(directory);
        }
    }

    /** A node's replica of a partition, or null. */
    public ReplicaLog log(ServerNode server, TopicPartition partition) {
        String directory = server.directoryOf(partition);
        return directory == null ? null : ReplicaLog.read(server.node().disk(), directory, 0);
    }

    /**
     * Waits after all faults until the cluster has recovered and everything was read, then checks the history.
     *
     * @return the violations
     */
    public List<Violation> judge(Clients clients) {
        String problem = new ConvergenceCheck(world, cluster, recorder, clients).problem(SETTLE_NANOS);
        if (problem != null) {
            recorder.broken("no-progress", "after all faults had ended: " + problem);
        }
        recorder.finish();
        return Violation.findIn(recorder.ops());
    }
}
