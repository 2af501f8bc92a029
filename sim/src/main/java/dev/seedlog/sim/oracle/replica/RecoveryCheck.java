package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.CorruptFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the cluster recovers after all faults have ended, and then compares its replicas. Logs are read directly
 * from disk, so the check works with any record format and regardless of listeners, ACLs or quotas.
 *
 * <p>In this class, "members" are the nodes that are expected to recover. Recovery is required only if the members
 * include a majority of the controllers.
 */
public final class RecoveryCheck {

    private final ServerCluster cluster;
    private final ReplicaWatch replicas;
    private final Set<String> unavailableTopics = new TreeSet<>();

    private record Partition(TopicImage topic, TopicPartition name, PartitionImage state) {
    }

    /** A node or partition that has not recovered. */
    public record Obstacle(Scope scope, String what) {
    }

    public RecoveryCheck(ServerCluster cluster, ReplicaWatch replicas) {
        this.cluster = cluster;
        this.replicas = replicas;
    }

    public void allowUnavailable(String topic) {
        unavailableTopics.add(topic);
    }

    /** Describes the first node or partition that has not recovered; null if there is nothing left to wait for. */
    public @Nullable Obstacle unrecovered(List<ServerNode> members) {
        if (!mustRecover(members)) {
            return null;
        }
        for (ServerNode member : members) {
            if (!member.isServing()) {
                return new Obstacle(Scope.of(Subject.node(member.node().name())),
                        "node " + member.id() + " is not serving requests: " + member.describe());
            }
        }
        List<Partition> partitions = partitions(members);
        // Metadata is cheap to check, and logs are not.
        for (Partition partition : partitions) {
            if (!isPlaced(partition, members)) {
                return new Obstacle(Scope.of(partition.name),
                        partition.name + " is missing a leader or an in-sync replica: " + partition.state);
            }
        }
        for (Partition partition : partitions) {
            String lag = lag(partition, members);
            if (lag != null) {
                return new Obstacle(Scope.of(partition.name), partition.name + ": " + lag);
            }
        }
        return null;
    }

    /** Whether the leaders of the clients' partitions have committed all of their records. */
    public boolean isEverythingCommitted() {
        List<ServerNode> members = cluster.nodes();
        return partitions(members).stream()
                .filter(partition -> !InternalTopics.contains(partition.name.topic()) && isPlaced(partition, members))
                .allMatch(this::isCommitted);
    }

    private boolean isCommitted(Partition partition) {
        ServerNode leader = leaderOf(partition);
        return leader.directoryOf(partition.name) == null || lastBatch(leader, partition.name)
                .endOffset() <= replicas.log(partition.topic.id(), partition.name).maxHighWatermark;
    }

    private boolean mustRecover(List<ServerNode> members) {
        long controllers = cluster.nodes().stream().filter(ServerNode::isController).count();
        return 2 * members.stream().filter(ServerNode::isController).count() > controllers;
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

    /** Describes a replica that is corrupt or whose log end differs from the leader's; null if there is none. */
    private @Nullable String lag(Partition partition, List<ServerNode> members) {
        List<ServerNode> left = replicasOf(partition.state, members);
        for (ServerNode member : left) {
            if (member.directoryOf(partition.name) == null) {
                return "broker " + member.id() + " does not have exactly one log";
            }
            if (CorruptFiles.needsRepair(member, partition.name)) {
                return "the log of broker " + member.id() + " is corrupt";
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

    /** Retention or compaction may have removed records of the last batch from one of the logs. */
    private static boolean haveSameEnd(ReplicaLog one, ReplicaLog other) {
        return one.endOffset() == other.endOffset()
                && one.records().entrySet().stream()
                        .allMatch(each -> each.getValue()
                                .equals(other.records().getOrDefault(each.getKey(), each.getValue())));
    }

    /** The partitions that must recover. */
    public List<TopicPartition> recovering(List<ServerNode> members) {
        return mustRecover(members) ? partitions(members).stream().map(Partition::name).toList() : List.of();
    }

    /** Compares each leader that is in place with the committed log, and with its followers. */
    public void compareReplicas(List<ServerNode> members, QuietReplicas quiet) {
        if (mustRecover(members)) {
            for (Partition partition : partitions(members)) {
                if (isPlaced(partition, members)) {
                    replicas.checkComplete(leaderOf(partition), partition.topic.id(), partition.name);
                    quiet.compare(partition.name, partition.state.leader(), replicasOf(partition.state, members));
                }
            }
            members.forEach(quiet::checkOneLogEach);
        }
    }
}
