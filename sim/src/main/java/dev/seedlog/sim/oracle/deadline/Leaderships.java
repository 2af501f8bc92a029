package dev.seedlog.sim.oracle.deadline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Determines which node currently leads a partition or the metadata log, and must therefore enforce the associated
 * timeouts, such as session timeouts. A leader qualifies only if its process is running, is not shutting down, has the
 * log in an online directory, and agrees with the committed metadata about the leadership.
 */
final class Leaderships implements QuorumObserver {

    static final long UNKNOWN_END = Long.MAX_VALUE;

    private static final TopicPartition METADATA_LOG = new TopicPartition("__cluster_metadata", 0);
    private static final String MIN_ISR = BrokerConfigKeys.MIN_INSYNC_REPLICAS.name();

    private final ServerCluster cluster;
    private final Recorder recorder;
    private final Map<ServerNode, ProcessState> processes = new HashMap<>();

    /** The observed state of a process. */
    private static final class ProcessState {

        private final int incarnation;
        private final Map<TopicPartition, Long> highWatermarks = new HashMap<>();

        /** The high watermarks from which its coordinators are active; none while they load. */
        private final Map<TopicPartition, Long> loadedEndOffsets = new HashMap<>();

        /** The epoch of the quorum that it leads, or -1. */
        private int quorumEpoch = -1;

        private int committedQuorumEpoch = -1;
        private final Set<String> offlineDirectories = new HashSet<>();

        ProcessState(int incarnation) {
            this.incarnation = incarnation;
        }
    }

    Leaderships(ServerCluster cluster, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
    }

    private ProcessState process(ServerNode server) {
        int incarnation = server.node().incarnation();
        return processes.compute(server, (same,
                known) -> known != null && known.incarnation == incarnation ? known : new ProcessState(incarnation));
    }

    void onEvent(ServerNode server, Event event) {
        ProcessState process = process(server);
        if (event instanceof QuorumEvent.Elected elected) {
            process.quorumEpoch = elected.epoch();
        } else if (event instanceof QuorumEvent.ChangedRole) {
            process.quorumEpoch = -1;
        } else if (event instanceof NodeEvent.DirectoryOffline offline) {
            process.offlineDirectories.add(offline.path());
        } else if (event instanceof ReplicaEvent.BecameLeader leader) {
            process.highWatermarks.put(leader.partition(), leader.log().highWatermark());
            // A coordinator reports no load of an empty log.
            process.loadedEndOffsets.compute(leader.partition(), (same, old) -> leader.endOffset() == 0 ? 0L : null);
        } else if (event instanceof ReplicaEvent.StayedLeader leader) {
            // A coordinator loads its log again in each leader epoch.
            boolean isEmpty = process.highWatermarks.getOrDefault(leader.partition(), 0L) == 0;
            process.loadedEndOffsets.compute(leader.partition(), (same, old) -> isEmpty ? 0L : null);
        } else if (event instanceof ReplicaEvent.BecameFollower follower) {
            // If it is elected again, it may first have to wait for a truncation.
            process.loadedEndOffsets.remove(follower.partition());
        } else if (event instanceof CoordinatorEvent.CoordinatorLoaded loaded) {
            process.loadedEndOffsets.put(loaded.partition(), loaded.log().endOffset());
        }
    }

    /** Stores the high watermark of a replica, and returns whether it has changed. */
    boolean onHighWatermark(ServerNode server, TopicPartition partition, long offset) {
        return !Objects.equals(process(server).highWatermarks.put(partition, offset), offset);
    }

    @Override
    public void committed(int nodeId, RecordBatch batch) {
        controllerNode(nodeId).ifPresent(server -> process(server).committedQuorumEpoch = batch.partitionLeaderEpoch());
    }

    @Override
    public void follows(int nodeId, long appliedOffset, MetadataImage image) {
        controllerNode(nodeId).ifPresent(server -> onHighWatermark(server, METADATA_LOG, appliedOffset + 1));
    }

    private Optional<ServerNode> controllerNode(int nodeId) {
        return cluster.nodes().stream().filter(each -> each.id() == nodeId && each.isController()).findFirst();
    }

    /** The leadership that a node claims in the quorum. It may be deposed without knowing it. */
    @Nullable Leadership ofQuorum(ServerNode server) {
        int epoch = process(server).quorumEpoch;
        return epoch >= 0 && server.isOfHistory(cluster.metadata()) ? leadership(server, METADATA_LOG, epoch) : null;
    }

    /** The active controller: the latest leader of the quorum, when it has committed a record of its epoch. */
    @Nullable Leadership controller() {
        CommittedMetadata.Election election = cluster.metadata().lastElection();
        Leadership leader = controllerNode(election.nodeId()).map(this::ofQuorum).orElse(null);
        return leader != null && leader.epoch() == election.epoch()
                && process(leader.server()).committedQuorumEpoch == election.epoch() ? leader : null;
    }

    /** The leader of a partition, once it knows that it leads in the committed leader epoch. */
    @Nullable Leadership leader(TopicPartition partition) {
        PartitionImage committed = committed(partition);
        ServerNode server = committed == null ? null : cluster.broker(committed.leader()).orElse(null);
        if (committed == null || server == null || !server.isRegistered()
                || !process(server).highWatermarks.containsKey(partition)) {
            return null;
        }
        PartitionImage applied = applied(server, partition);
        return applied != null && applied.leaderEpoch() == committed.leaderEpoch()
                && applied.leader() == committed.leader() ? leadership(server, partition, committed.leaderEpoch())
                        : null;
    }

    /** The leader of a partition, once it knows the committed ISR. Each ISR change counts as a new leadership. */
    @Nullable Leadership leaderOfIsr(TopicPartition partition) {
        Leadership leader = leader(partition);
        if (leader == null) {
            return null;
        }
        int epoch = requireNonNull(committed(partition)).partitionEpoch();
        return requireNonNull(applied(leader.server(), partition)).partitionEpoch() == epoch
                ? leadership(leader.server(), partition, epoch) : null;
    }

    private @Nullable PartitionImage applied(ServerNode server, TopicPartition partition) {
        return server.metadata().topics().partition(cluster.metadata().topicId(partition.topic()),
                partition.partition());
    }

    /** The committed state of a partition; null if it does not exist. */
    @Nullable PartitionImage committed(TopicPartition partition) {
        TopicImage topic = cluster.metadata().newest().topics().topic(partition.topic());
        return topic == null ? null : topic.partition(partition.partition());
    }

    /**
     * The coordinator of a group or of a transactional id, if it is active and has enough replicas to append. Beyond
     * the fault budget there is none, because the records behind an obligation may be lost.
     */
    @Nullable Leadership coordinator(Subject key) {
        String topic =
                key.kind() == Subject.Kind.GROUP ? InternalTopics.CONSUMER_OFFSETS : InternalTopics.TRANSACTION_STATE;
        TopicPartition partition = new TopicPartition(topic,
                Math.max(0, CoordinatorRuntime.partitionFor(cluster.metadata().newest(), topic, key.name())));
        Leadership leader = leader(partition);
        return leader != null && !recorder.isBeyondBudget() && hasMinIsr(leader) && hasLoaded(leader) ? leader : null;
    }

    private boolean hasLoaded(Leadership leader) {
        Long endOffset = process(leader.server()).loadedEndOffsets.get(leader.partition());
        return endOffset != null && highWatermark(leader) >= endOffset;
    }

    private boolean hasMinIsr(Leadership leader) {
        ConfigsImage configs = leader.server().metadata().configs();
        ClusterMinIsr ofCluster = ClusterMinIsr.of(configs);
        MinIsr setting = Stream.of(configs.value(ConfigResource.topic(leader.partition().topic()), MIN_ISR),
                configs.value(ConfigResource.broker(leader.server().id()), MIN_ISR),
                ofCluster.isUnset() ? null : ofCluster.value(), leader.server().setting(MIN_ISR, ""))
                .filter(text -> text != null && !text.isEmpty())
                .map(text -> MinIsr.of(Integer.parseInt(text.trim()))).findFirst().orElse(MinIsr.UNSET);
        PartitionImage partition = requireNonNull(committed(leader.partition()));
        PartitionImage applied = requireNonNull(applied(leader.server(), leader.partition()));
        // A leader also learns ISRs from AlterPartition responses, so it may use any ISR between these two.
        return partition.partitionEpoch() - applied.partitionEpoch() <= 1 && Stream.of(partition, applied)
                .allMatch(each -> each.isr().size() >= Math.min(setting.forPartition(each.assignment()),
                        each.replicas().size()));
    }

    private @Nullable Leadership leadership(ServerNode server, TopicPartition partition, int epoch) {
        SimNode node = server.node();
        return node.running() && !node.stopping() && !mayBeOffline(server, partition)
                ? new Leadership(server, node.incarnation(), partition, epoch) : null;
    }

    /** A node stops if its metadata log directory fails. During a log directory move, either directory may fail. */
    private boolean mayBeOffline(ServerNode server, TopicPartition partition) {
        Set<String> offline = process(server).offlineDirectories;
        if (offline.isEmpty() || partition.equals(METADATA_LOG)) {
            return false;
        }
        String path = server.directoryOf(partition);
        return path == null || offline.contains(path.substring(0, path.lastIndexOf('/')));
    }

    /** The high watermark that a leader knows. */
    long highWatermark(Leadership leader) {
        return process(leader.server()).highWatermarks.getOrDefault(leader.partition(), 0L);
    }

    /** The end of the leader's log, or {@link #UNKNOWN_END} while a fault hides it. */
    long endOffset(Leadership leader) {
        ServerNode server = leader.server();
        if (!leader.partition().equals(METADATA_LOG)) {
            return endOffset(server, leader.partition()).orElse(UNKNOWN_END);
        }
        SimDisk disk = server.node().disk();
        String directory = server.metadataDirectory() + "/" + METADATA_LOG;
        if (!disk.isDirectory(directory)) {
            return UNKNOWN_END;
        }
        return hasUnreadableBytes(disk, directory) ? endOfLastBatch(disk, directory)
                : ReplicaLog.read(disk, directory, Long.MAX_VALUE).endOffset();
    }

    /** The log end offset on disk; empty if the log is lost. A log directory move briefly leaves two copies. */
    OptionalLong endOffset(ServerNode server, TopicPartition partition) {
        SimDisk disk = server.node().disk();
        return server.directories().stream().map(parent -> parent + "/" + partition).filter(disk::isDirectory)
                .mapToLong(directory -> ReplicaLog.read(disk, directory, Long.MAX_VALUE).endOffset()).max();
    }

    /** Searches backwards for the batch that ends a corrupt log. If that batch is corrupt, the next append helps. */
    private static long endOfLastBatch(SimDisk disk, String directory) {
        List<String> segments = ReplicaLog.segments(disk, directory);
        byte[] bytes = disk.soundContent(directory + "/" + segments.getLast());
        for (int position = bytes.length - RecordBatch.HEADER_SIZE_BYTES; position >= 0; position--) {
            BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(bytes), position, bytes.length - position);
            if (ReplicaLog.isNext(cursor, 0) && position + cursor.batch().sizeBytes() == bytes.length) {
                return cursor.batch().nextOffset();
            }
        }
        return UNKNOWN_END;
    }

    private static boolean hasUnreadableBytes(SimDisk disk, String directory) {
        return ReplicaLog.sizeFrom(disk, directory, 0) < ReplicaLog.segments(disk, directory).stream()
                .mapToLong(name -> disk.size(directory + "/" + name)).sum();
    }
}
