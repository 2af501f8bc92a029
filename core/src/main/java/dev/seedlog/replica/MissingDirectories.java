package dev.seedlog.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica may begin again after its log directory has gone. An unmounted disk looks like a replaced
 * one. An empty log would give the offsets of the absent records out again, and displace them when the disk returns.
 *
 * <p>So a replica gets an empty log only if another replica still has its directory, or if an operator has confirmed
 * the loss with the file {@link LogFileNames#REPLACED}. {@code seedlog format} creates that file too. It is deleted
 * when no replica is assigned to a missing directory, so it never covers a later loss.
 */
final class MissingDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(MissingDirectories.class);

    private final int brokerId;
    private final LogDirectories directories;
    private final Set<Uuid> reported = new TreeSet<>();
    private final Set<Replica> waiting = new LinkedHashSet<>();
    private List<LogStore> confirming = List.of();
    private ClusterImage cluster = ClusterImage.EMPTY;

    MissingDirectories(int brokerId, LogDirectories directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    void start(MetadataImage image) {
        confirming = directories.all().stream()
                .filter(each -> each.health().isOnline() && each.disk().exists(markerOf(each))).toList();
        onMetadata(image);
    }

    /** Deletes a confirmation that the replicas of all shards have used. */
    void onMetadata(MetadataImage image) {
        cluster = image.cluster();
        if (!confirming.isEmpty()
                && image.topics().byId().values().stream().flatMap(topic -> topic.partitions().values().stream())
                        .map(partition -> partition.directoryOf(brokerId))
                        .noneMatch(id -> directories.isGone(id) || directories.isOffline(id))) {
            confirming.forEach(MissingDirectories::deleteMarker);
            confirming = List.of();
        }
    }

    private static void deleteMarker(LogStore directory) {
        try {
            SmallFiles.deleteIfExists(directory.disk(), markerOf(directory));
        } catch (DiskException e) {
            directory.health().fail("deleting " + markerOf(directory), e);
        }
    }

    /** Whether a replica without a log may get an empty one in {@code target}. Otherwise it is {@link #waiting}. */
    boolean mayCreateLog(Replica replica, LogStore target) {
        Uuid assigned = replica.assignedDirectory();
        boolean isGone = directories.isGone(assigned);
        if (isGone && reported.add(assigned)) {
            directories.probes().report(LOG, new NodeEvent.FoundDirectoryMissing(assigned));
        }
        if (!isGone || !confirming.isEmpty() || hasOtherCopy(replica.metadata())) {
            waiting.remove(replica);
            return true;
        }
        if (waiting.add(replica)) {
            directories.probes().report(LOG,
                    new ReplicaEvent.AwaitsDirectory(replica.name(), assigned, markerOf(target)));
        }
        return false;
    }

    private boolean hasOtherCopy(PartitionImage partition) {
        return partition.replicas().stream().anyMatch(id -> {
            BrokerImage other = cluster.broker(id);
            boolean mayBeEmpty = partition.assignment().adding().containsInt(id) && !partition.mayBeElected(id);
            return id != brokerId && !mayBeEmpty && other != null
                    && other.hasOnlineDirectory(partition.directoryOf(id));
        });
    }

    /** The replicas that wait. The registration of another broker may bring a copy back. */
    List<Replica> waiting() {
        return List.copyOf(waiting);
    }

    void onDeleted(Replica replica) {
        waiting.remove(replica);
    }

    private static String markerOf(LogStore directory) {
        return directory.path() + "/" + LogFileNames.REPLACED;
    }
}
