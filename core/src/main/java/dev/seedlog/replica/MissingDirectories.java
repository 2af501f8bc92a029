package dev.seedlog.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.replica.storage.LogDirectories;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica may start with an empty log when its log directory is missing. The broker cannot tell an
 * unmounted disk from a replaced disk. An empty log could reuse the offsets of the missing records, and would supersede
 * those records when the disk returns.
 *
 * <p>An empty log is therefore created only while another replica is the leader. A replica that was the partition's
 * last leader waits for its disk to return, which also prevents the election of a stale replica. An operator confirms
 * that the disk is lost by creating the marker file {@link LogFileNames#REPLACED}; {@code seedlog format} also creates
 * it. The marker is deleted as soon as no replica is assigned to a missing directory, so it never applies to a later
 * loss.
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

    /** Deletes the marker files once no replica on any shard needs them. */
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

    /** Whether an empty log may be created in {@code target} for a replica that has no log. */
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

    /** The path of the file with which an operator confirms that a disk is lost. */
    static String markerOf(LogStore directory) {
        return directory.path() + "/" + LogFileNames.REPLACED;
    }
}
