package dev.seedlog.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.metadata.MetadataImage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica may begin again after its log directory has gone. An unmounted disk looks like a replaced
 * one. An empty log would give the offsets of the absent records out again, and displace them when the disk returns.
 *
 * <p>So a replica gets an empty log only while another replica leads. The last leader thereby waits, and keeps a stale
 * replica from being elected. An operator confirms the loss with the file {@link LogFileNames#REPLACED}, which
 * {@code seedlog format} creates too. It is deleted when no replica is assigned to a missing directory, so it never
 * covers a later loss.
 */
final class MissingDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(MissingDirectories.class);

    private final int brokerId;
    private final LogDirectories directories;
    private final Set<Replica> waiting = new LinkedHashSet<>();
    private List<LogStore> confirming = List.of();

    MissingDirectories(int brokerId, LogDirectories directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    void start(MetadataImage image) {
        confirming = directories.all().stream()
                .filter(each -> each.health().isOnline() && each.disk().exists(markerOf(each))).toList();
        if (directories.isFirstShard()) {
            assignedIn(image).filter(directories::isGone)
                    .forEach(id -> directories.probes().report(LOG, new NodeEvent.FoundDirectoryMissing(id)));
        }
        onMetadata(image);
    }

    /** The directories of this broker's replicas, on all shards. */
    private Stream<Uuid> assignedIn(MetadataImage image) {
        return image.topics().byId().values().stream().flatMap(topic -> topic.partitions().values().stream())
                .map(partition -> partition.directoryOf(brokerId)).distinct();
    }

    /** Deletes a confirmation that the replicas of all shards have used. */
    void onMetadata(MetadataImage image) {
        if (!confirming.isEmpty()
                && assignedIn(image).noneMatch(id -> directories.isGone(id) || directories.isOffline(id))) {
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

    /** Whether a replica without a log may get an empty one in {@code target}. */
    boolean mayCreateLog(Replica replica, LogStore target) {
        Uuid assigned = replica.assignedDirectory();
        if (!directories.isGone(assigned) || !confirming.isEmpty() || replica.metadata().isLedByOtherThan(brokerId)) {
            waiting.remove(replica);
            return true;
        }
        if (waiting.add(replica)) {
            directories.probes().report(LOG,
                    new ReplicaEvent.AwaitsDirectory(replica.name(), assigned, markerOf(target)));
        }
        return false;
    }

    void onDeleted(Replica replica) {
        waiting.remove(replica);
    }

    private static String markerOf(LogStore directory) {
        return directory.path() + "/" + LogFileNames.REPLACED;
    }
}
