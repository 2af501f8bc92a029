package dev.seedlog.sim.run;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.histories.Extras;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.DamagedFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.fault.FaultBudget;
import dev.seedlog.sim.oracle.MemoryWatch;
import dev.seedlog.sim.oracle.QuietReplicas;
import dev.seedlog.sim.oracle.QuorumWatch;
import dev.seedlog.sim.oracle.ReplicaWatch;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.Clients;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges a cluster that a test drives step by step. It has the watches of a {@link SeedRun}, but needs no client: it
 * reads the logs from the disks. So it also judges records of any format, behind any listener, ACL or quota.
 *
 * <p>The nodes that must recover are called members here. Without a majority of the controllers among them, nothing
 * has to recover, and only what the watches have seen counts.
 */
public final class ClusterOracle {

    private static final long SETTLE_NANOS = 2_000_000_000L;

    private final SimWorld world;
    private final ServerCluster cluster;
    private final FaultBudget budget;
    private final Recorder recorder;
    private final QuorumWatch quorum;
    private final ReplicaWatch replicas;
    private final Set<String> unavailableTopics = new TreeSet<>();
    private @Nullable Clients clients;
    private boolean isStuck;

    private record Partition(TopicImage topic, TopicPartition name, PartitionImage state) {
    }

    /** Watches a cluster that has not started yet. */
    public ClusterOracle(SimWorld world, ServerCluster cluster, FaultBudget budget, long seed) {
        this.world = world;
        this.cluster = cluster;
        this.budget = budget;
        recorder = new Recorder(world::nowNanos, Extras.of("seed", seed)).withTopicIds(cluster.metadata()::topicId);
        quorum = new QuorumWatch(
                cluster.metadata(),
                (broker, partition) -> cluster.broker(broker)
                        .filter(server -> DamagedFiles.isDamaged(server, partition))
                        .isPresent());
        replicas = new ReplicaWatch(world, cluster, recorder);
        world.probes().observeMemory(new MemoryWatch(recorder));
    }

    /** The history, in which clients record their operations and the watches their violations. */
    public Recorder recorder() {
        return recorder;
    }

    /** Sets the clients that use the {@link #recorder}. At the end, their topics are also read by a consumer. */
    public void judgeClients(Clients recorded) {
        clients = recorded;
    }

    /** Allows data loss if a power cut of this node exceeds the fault budget. */
    public void beforePowerCut(ServerNode server) {
        if (!budget.allowsPowerCut(server)) {
            recorder.beyondBudget();
        }
        budget.powerCut(server);
    }

    /** Allows data loss if the loss of this node's disk exceeds the fault budget. */
    public void beforeDiskLoss(ServerNode server) {
        if (!budget.allowsLostDisk(server)) {
            recorder.beyondBudget();
        }
        budget.diskLost(server);
    }

    /** Allows the loss of the metadata from an offset on. The records of the partitions must still survive. */
    public void beforeQuorumRecovery(long endOffset) {
        quorum.forget();
        cluster.metadata().rewindTo(endOffset);
    }

    /** Allows the logs of a topic to advance their start by requests that are not in the history. */
    public void allowDeleteRecords(String topic) {
        replicas.allowDeleteRecords(topic);
    }

    /** Exempts the partitions of a topic from recovery, and so from the comparison of their replicas at the end. */
    public void allowUnavailable(String topic) {
        unavailableTopics.add(topic);
    }

    /** Runs the world until the recorded clients have all their results, and their topics were read to the end. */
    public void awaitClients() {
        String problem =
                clients == null ? null : new ConvergenceCheck(world, cluster, recorder, clients).problem(SETTLE_NANOS);
        if (problem != null) {
            isStuck = true;
            recorder.broken("no-progress", "after all faults had ended: " + problem);
        }
    }

    /** Describes the first node or partition that has not recovered; null if there is nothing left to wait for. */
    public @Nullable String unrecovered(List<ServerNode> members) {
        if (!mustRecover(members)) {
            return null;
        }
        for (ServerNode member : members) {
            if (!member.isServing()) {
                return "node " + member.id() + " does not serve: " + member.describe();
            }
        }
        List<Partition> partitions = partitions(members);
        // Metadata is cheap to check, and logs are not.
        for (Partition partition : partitions) {
            if (!isPlaced(partition, members)) {
                return partition.name + " lacks a leader or a replica in sync: " + partition.state;
            }
        }
        for (Partition partition : partitions) {
            String lag = lag(partition, members);
            if (lag != null) {
                return partition.name + ": " + lag;
            }
        }
        return null;
    }

    private boolean mustRecover(List<ServerNode> members) {
        long controllers = cluster.nodes().stream().filter(ServerNode::isController).count();
        return !isStuck && 2 * members.stream().filter(ServerNode::isController).count() > controllers;
    }

    /** The partitions that must recover: a member has all their committed records, or they have no other replica. */
    private List<Partition> partitions(List<ServerNode> members) {
        List<Partition> partitions = new ArrayList<>();
        for (TopicImage topic : cluster.metadata().newest().topics().byId().values()) {
            topic.partitions().forEach((index, state) -> {
                List<ServerNode> left = replicasOf(state, members);
                boolean canHaveLeader = left.size() == state.replicas().size()
                        || left.stream().anyMatch(member -> state.isInSyncOrEligible(member.id()));
                if (canHaveLeader && !unavailableTopics.contains(topic.name())) {
                    partitions.add(new Partition(topic, new TopicPartition(topic.name(), index), state));
                }
            });
        }
        return partitions;
    }

    private static List<ServerNode> replicasOf(PartitionImage state, List<ServerNode> members) {
        return members.stream()
                .filter(member -> member.isBroker() && state.replicas().containsInt(member.id()))
                .toList();
    }

    private boolean isPlaced(Partition partition, List<ServerNode> members) {
        List<ServerNode> left = replicasOf(partition.state, members);
        boolean isComplete = left.size() == partition.state.replicas().size();
        return !(isComplete && partition.state.assignment().isChanging())
                && left.stream().allMatch(member -> partition.state.isr().containsInt(member.id()))
                && left.stream()
                        .anyMatch(member -> member.id() == partition.state.leader()
                                && replicas.hasLed(member, partition.topic.id(), partition.name));
    }

    /** Describes a replica that is damaged or does not end as the leader's does; null if there is none. */
    private @Nullable String lag(Partition partition, List<ServerNode> members) {
        List<ServerNode> left = replicasOf(partition.state, members);
        for (ServerNode member : left) {
            if (member.directoryOf(partition.name) == null) {
                return "broker " + member.id() + " does not have exactly one log";
            }
            if (DamagedFiles.isDamaged(member, partition.name)) {
                return "the log of broker " + member.id() + " is damaged";
            }
        }
        if (left.size() > 1) {
            ReplicaLog leader = lastBatch(leaderOf(partition), partition.name);
            for (ServerNode member : left) {
                ReplicaLog log = lastBatch(member, partition.name);
                if (!haveSameEnd(log, leader)) {
                    return "the log of broker " + member.id() + " ends at offset " + log.endOffset()
                            + ", and differs there from the leader's, which ends at " + leader.endOffset();
                }
            }
        }
        return null;
    }

    private ServerNode leaderOf(Partition partition) {
        return cluster.broker(partition.state.leader()).orElseThrow();
    }

    private static ReplicaLog lastBatch(ServerNode server, TopicPartition partition) {
        String directory = Objects.requireNonNull(server.directoryOf(partition));
        long endOffset = ReplicaLog.read(server.node().disk(), directory, Long.MAX_VALUE).endOffset();
        return ReplicaLog.read(server.node().disk(), directory, endOffset - 1);
    }

    /** Retention or compaction may have removed the last record from one of the logs. */
    private static boolean haveSameEnd(ReplicaLog one, ReplicaLog other) {
        return one.endOffset() == other.endOffset()
                && (one.records().isEmpty()
                        || other.records().isEmpty()
                        || one.records().equals(other.records()));
    }

    /** Checks the logs of a cluster that has recovered, then the history. Returns all violations since the start. */
    public List<Violation> judge(List<ServerNode> members) {
        replicas.checkMarkers();
        if (mustRecover(members)) {
            QuietReplicas quiet = new QuietReplicas(cluster, Map.of(), recorder);
            for (Partition partition : partitions(members)) {
                if (partition.state.hasLeader()) {
                    replicas.checkComplete(leaderOf(partition), partition.topic.id(), partition.name);
                    quiet.compare(partition.name, partition.state.leader(), replicasOf(partition.state, members));
                }
            }
            members.forEach(quiet::checkOneLogEach);
        }
        recorder.finish();
        return Violation.findIn(recorder.ops());
    }
}
