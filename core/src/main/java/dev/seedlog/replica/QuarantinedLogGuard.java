package dev.seedlog.replica;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.QuarantineReason;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.replica.storage.LogDirectories;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents an empty log from replacing a log that was quarantined (renamed and taken out of service) by mistake.
 *
 * <p>A broker that starts with an outdated copy of the cluster metadata quarantines the logs of all replicas that were
 * assigned after that copy was made. Once the correct metadata is restored, the affected partitions wait for an
 * operator instead of starting empty.
 *
 * <p>A log is also quarantined if its replica was reassigned while the broker was down. If the broker later gets a new
 * log for that partition, the quarantined log is marked as {@link QuarantineReason#SUPERSEDED}. Otherwise, if the new
 * log were lost, the old log would appear to have been quarantined by mistake. The partition would stay offline, and
 * the operator would be told to restore stale records.
 */
final class QuarantinedLogGuard {
    private static final Logger LOG = LoggerFactory.getLogger(QuarantinedLogGuard.class);

    private final int brokerId;
    private final LogDirectories directories;
    /** The names of the quarantined logs. Each directory is listed when it is first needed. */
    private final Map<LogStore, NavigableSet<String>> names = new LinkedHashMap<>();

    QuarantinedLogGuard(int brokerId, LogDirectories directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    /** The path of a quarantined log that an empty log must not replace; null if the replica may start empty. */
    @Nullable String findBlockingLog(Replica replica) {
        PartitionImage partition = replica.metadata();
        if (!replica.isOlderThanProcess() || !partition.mayBeElected(brokerId)
                || partition.isLedByOtherThan(brokerId)) {
            return null;
        }
        for (LogStore directory : directories.all()) {
            List<String> found = find(replica, directory);
            if (!found.isEmpty()) {
                String path = directory.path() + "/" + found.get(0);
                directory.probes().report(LOG, new ReplicaEvent.AwaitsQuarantinedLog(replica.name(), path,
                        directory.path() + "/" + replica.name()));
                return path;
            }
        }
        return null;
    }

    /**
     * Marks a replica's quarantined logs as superseded by renaming them, now that the replica has a log. If a crash
     * undoes a rename, the next startup repeats the rename.
     */
    void supersede(Replica replica) {
        for (LogStore directory : directories.all()) {
            try {
                find(replica, directory).forEach(name -> supersede(replica, directory, name));
            } catch (LogDirectoryOffline e) {
                LOG.warn("Partition {}: failed to rename its quarantined logs: {}", replica, e.getMessage());
            }
        }
    }

    private void supersede(Replica replica, LogStore directory, String name) {
        String suffix = name.substring(QuarantineReason.NO_REPLICA.namePrefix(replica.name()).length());
        String source = directory.path() + "/" + name;
        String target = directory.path() + "/" + QuarantineReason.SUPERSEDED.namePrefix(replica.name()) + suffix;
        try {
            directory.disk().rename(source, target);
        } catch (DiskException e) {
            if (e.kind() == DiskException.Kind.NOT_FOUND) {
                // The first shard has just deleted the log as redundant.
                return;
            }
            throw directory.health().fail("renaming " + source, e);
        }
        namesIn(directory).remove(name);
        LOG.info("Partition {}: renamed {} to {}, because {}", replica, source, target, QuarantineReason.SUPERSEDED);
    }

    /** Discards the cached directory listings, which are missing a log that was just quarantined. */
    void onLogQuarantined() {
        names.clear();
    }

    /** Returns the names of a replica's {@link QuarantineReason#NO_REPLICA} logs in a directory. */
    private List<String> find(Replica replica, LogStore directory) {
        try {
            if (!directory.health().isOnline() || namesIn(directory).isEmpty()) {
                return List.of();
            }
            String prefix = QuarantineReason.NO_REPLICA.namePrefix(replica.name());
            return namesIn(directory).subSet(prefix, prefix + Character.MAX_VALUE).stream()
                    .filter(name -> replica.topicId().equals(
                            PartitionMetadata.read(directory.disk(), directory.probes(),
                                    directory.path() + "/" + name)))
                    .toList();
        } catch (DiskException e) {
            throw directory.health().fail("searching for a quarantined log of " + replica, e);
        }
    }

    private NavigableSet<String> namesIn(LogStore directory) {
        return names.computeIfAbsent(directory, QuarantinedLogGuard::list);
    }

    private static NavigableSet<String> list(LogStore directory) {
        return directory.disk().list(directory.path()).stream().map(DirectoryEntry::name)
                .filter(name -> name.endsWith(LogFileNames.STRAY)).collect(Collectors.toCollection(TreeSet::new));
    }
}
