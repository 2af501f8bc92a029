package dev.seedlog.replica;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.StrayReason;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.metadata.PartitionImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an empty log from replacing one that was set aside by mistake. A start on an earlier copy of the metadata sets
 * aside the logs that were assigned since. When the right metadata returns, their partitions wait for an operator.
 */
final class DisownedLogs {
    private static final Logger LOG = LoggerFactory.getLogger(DisownedLogs.class);

    private final int brokerId;
    private final LogDirectories directories;
    /** The names of the set-aside logs. Each directory is listed once. */
    private final Map<LogStore, List<String>> names = new LinkedHashMap<>();

    DisownedLogs(int brokerId, LogDirectories directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    /** Whether a replica without a log may get an empty one. */
    boolean mayCreateLog(Replica replica) {
        PartitionImage partition = replica.metadata();
        if (!replica.isOlderThanProcess() || !partition.mayBeElected(brokerId)
                || partition.isLedByOtherThan(brokerId)) {
            return true;
        }
        for (LogStore directory : directories.all()) {
            String path = directory.health().isOnline() ? find(replica, directory) : null;
            if (path != null) {
                directory.probes().report(LOG, new ReplicaEvent.AwaitsSetAsideLog(replica.name(), path,
                        directory.path() + "/" + replica.name()));
                return false;
            }
        }
        return true;
    }

    private @Nullable String find(Replica replica, LogStore directory) {
        try {
            return names.computeIfAbsent(directory, DisownedLogs::list).stream()
                    .filter(name -> StrayReason.NO_REPLICA.isIn(name, replica.name()))
                    .map(name -> directory.path() + "/" + name)
                    .filter(path -> PartitionMetadata.read(directory.disk(), directory.probes(), path)
                            .equals(replica.topicId()))
                    .findFirst().orElse(null);
        } catch (DiskException e) {
            throw directory.health().fail("searching for a set-aside log of " + replica, e);
        }
    }

    private static List<String> list(LogStore directory) {
        return directory.disk().list(directory.path()).stream().map(DirectoryEntry::name)
                .filter(name -> name.endsWith(LogFileNames.STRAY)).toList();
    }
}
