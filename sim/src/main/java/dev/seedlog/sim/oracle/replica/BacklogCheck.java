package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.ClusterOracle;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that retention and uploads make progress after the cluster has recovered. The other checks accept a broker
 * that keeps every record on its disk, although such a broker eventually stops accepting records.
 *
 * <p>A backlog only has to shrink, because working off a throttled backlog would make the run much longer.
 */
final class BacklogCheck {

    /** Longer than every generated backoff. Retention is awaited only if it runs twice in this time. */
    private static final long PATIENCE_NANOS = Nanos.ofSeconds(120);
    private static final long POLL_NANOS = Nanos.ofMillis(250);

    private final SimWorld world;
    private final ServerCluster cluster;
    private final TierWatch tiers;
    private final ClockSkew skew;
    private final Recorder recorder;

    /** Work that a broker must do for a partition. */
    private record Backlog(TopicPartition partition, String description, BooleanSupplier hasShrunk) {
    }

    BacklogCheck(SimWorld world, ServerCluster cluster, TierWatch tiers, ClockSkew skew, Recorder recorder) {
        this.world = world;
        this.cluster = cluster;
        this.tiers = tiers;
        this.skew = skew;
        this.recorder = recorder;
    }

    /** Runs the world until each backlog of the clients' partitions has shrunk. All records must be committed. */
    void check() {
        List<Backlog> backlogs = new ArrayList<>();
        recorder.partitions().forEach(partition -> findBacklogs(partition, backlogs));
        long deadlineNanos = world.nowNanos() + PATIENCE_NANOS;
        while (!backlogs.isEmpty() && world.nowNanos() < deadlineNanos) {
            world.runFor(POLL_NANOS);
            backlogs.removeIf(backlog -> backlog.hasShrunk.getAsBoolean());
        }
        backlogs.stream().limit(1).forEach(backlog -> recorder.broken(ClusterOracle.NO_PROGRESS,
                Scope.of(backlog.partition), "after all faults had ended: " + backlog.description));
    }

    private void findBacklogs(TopicPartition partition, List<Backlog> backlogs) {
        MetadataImage image = cluster.metadata().newest();
        TopicImage topic = image.topics().topic(partition.topic());
        PartitionImage state = topic == null ? null : topic.partition(partition.partition());
        if (topic == null || state == null) {
            return;
        }
        TopicTiering tiering = TopicTiering.of(image, topic);
        for (int broker : state.replicas()) {
            ServerNode server = cluster.broker(broker).orElseThrow();
            Backlog backlog = null;
            if (!tiering.isEnabled()) {
                backlog = broker == state.leader() ? findExpiredSegment(server, partition)
                        : findDeletedSegment(server, state, partition);
            } else if (tiering.copies() && broker == state.leader()) {
                backlog = findPendingUpload(server, partition, tiers.partition(topic.id(), partition.partition()));
            }
            if (backlog != null) {
                backlogs.add(backlog);
            }
        }
    }

    private @Nullable Backlog findExpiredSegment(ServerNode server, TopicPartition partition) {
        String directory = server.directoryOf(partition);
        RetentionCheck retention = RetentionCheck.of(cluster.metadata().newest().configs(), partition.topic(), server);
        boolean checksSoon = 2 * Nanos.ofMillis(
                Long.parseLong(server.setting("log.retention.check.interval.ms", "300000"))) <= PATIENCE_NANOS;
        if (directory == null || !checksSoon || !retention.mustDeleteOldest(server.node(), directory,
                skew.minExpiryMs(server.node()))) {
            return null;
        }
        return deletionOfOldest(server, directory, partition);
    }

    /** A follower applies no retention rules. It deletes the segments that end before the leader's first segment. */
    private @Nullable Backlog findDeletedSegment(ServerNode follower, PartitionImage state, TopicPartition partition) {
        ServerNode leader = cluster.broker(state.leader()).orElse(null);
        String leaderDirectory = leader == null ? null : leader.directoryOf(partition);
        String directory = follower.directoryOf(partition);
        if (leader == null || leaderDirectory == null || directory == null) {
            return null;
        }
        List<String> segments = ReplicaLog.segments(follower.node().disk(), directory);
        long leaderStart = ReplicaLog.firstOffset(leader.node().disk(), leaderDirectory);
        boolean isDue = segments.size() > 1 && LogFileNames.offsetOf(segments.get(1)) <= leaderStart;
        return isDue ? deletionOfOldest(follower, directory, partition) : null;
    }

    private Backlog deletionOfOldest(ServerNode server, String directory, TopicPartition partition) {
        recorder.reached(RunSituation.RETENTION_DUE);
        SimDisk disk = server.node().disk();
        long firstOffset = ReplicaLog.firstOffset(disk, directory);
        return new Backlog(partition, server.node() + " has not deleted the expired segment at offset " + firstOffset
                + " of " + partition,
                () -> !disk.isDirectory(directory) || ReplicaLog.firstOffset(disk, directory) > firstOffset);
    }

    private @Nullable Backlog findPendingUpload(ServerNode leader, TopicPartition partition,
            UploadedPartition uploaded) {
        String directory = leader.directoryOf(partition);
        List<String> segments = directory == null ? List.of() : ReplicaLog.segments(leader.node().disk(), directory);
        long endOffset = uploaded.endOffset();
        long closedEnd = segments.isEmpty() ? 0 : LogFileNames.offsetOf(segments.getLast());
        // A healthy leader has usually uploaded its segments by now, but a leader that is stuck would still have them.
        recorder.reachedIf(RunSituation.UPLOAD_DUE, closedEnd > 0);
        if (segments.size() < 2 || closedEnd <= endOffset) {
            return null;
        }
        return new Backlog(partition, leader.node() + " has not uploaded the closed segments of " + partition
                + " from offset " + endOffset, () -> uploaded.endOffset() > endOffset);
    }
}
