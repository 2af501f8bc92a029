package dev.seedlog.replica.storage;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.CordonedLogDirs;
import dev.seedlog.env.Probes;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.QuarantineReason;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metadata.storage.DiskCapacity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks a broker's log directories, and selects the directory for each new replica. */
public final class LogDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final List<LogStore> all;
    private final int shard;
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    /** The logs that reassignments are still copying into each directory. */
    private final Map<LogStore, Set<PartitionLog>> copies = new LinkedHashMap<>();
    private List<String> cordoned = List.of();
    private int maxDiskPercent = 100;

    /** Why a replica needs a log, which determines the disks that are suitable. */
    public enum Origin {
        /** The log is not part of a reassignment. Any disk below the usage limit is suitable. */
        NEW_PARTITION,
        /** A manual reassignment can start any number of copies, so they are spread in proportion to free space. */
        REASSIGNMENT,
        /** The balancer has checked that the replica fits on the disks that {@link DiskCapacity} allows. */
        BALANCER
    }

    /** The directories in the order of {@code log.dirs}. */
    public LogDirectories(List<? extends LogStore> all) {
        this(all, 0);
    }

    /**
     * The directories in the order of {@code log.dirs}.
     *
     * @param shard the number of this shard; shards start with different directories, so that they spread partitions
     *     evenly
     */
    public LogDirectories(List<? extends LogStore> all, int shard) {
        this.all = List.copyOf(all);
        this.shard = shard;
    }

    /** All directories, online or offline. */
    public List<LogStore> all() {
        return all;
    }

    public List<Uuid> onlineIds() {
        List<Uuid> ids = new ArrayList<>(all.size());
        for (LogStore directory : all) {
            if (directory.health().isOnline()) {
                ids.add(directory.directoryId());
            }
        }
        return ids;
    }

    /** Reads the disk usage limit, and which directories are cordoned, that is, closed to new replicas (KIP-1066). */
    public void configure(Config config) {
        maxDiskPercent = config.getInt(BrokerConfigKeys.SEEDLOG_BALANCER_MAX_DISK_PERCENT);
        cordoned = CordonedLogDirs.of(config, all.stream().map(LogStore::path).toList(), this::absolutePath);
    }

    private String absolutePath(String path) {
        return all.get(0).disk().absolutePath(path);
    }

    /** Whether a directory gets no new replicas. */
    public boolean isCordoned(LogStore directory) {
        return cordoned.contains(directory.path());
    }

    /** The ids of the cordoned directories that are online. */
    public List<Uuid> cordonedIds() {
        return all.stream().filter(directory -> isCordoned(directory) && directory.health().isOnline())
                .map(LogStore::requireDirectoryId).toList();
    }

    /** The directory at an absolute or relative path; null if {@code log.dirs} has none. */
    public @Nullable LogStore at(String path) {
        for (LogStore directory : all) {
            if (directory.absolutePath().equals(absolutePath(path))) {
                return directory;
            }
        }
        return null;
    }

    /** Whether a directory may be offline. While any directory is offline, an unknown id could belong to it. */
    public boolean isOffline(Uuid id) {
        List<Uuid> online = onlineIds();
        return online.size() < all.size() && !DirectoryIds.isReserved(id) && !online.contains(id);
    }

    /** Whether the broker does not have this directory any more: it was replaced, or removed from {@code log.dirs}. */
    public boolean isGone(Uuid id) {
        return !DirectoryIds.isReserved(id) && !onlineIds().contains(id) && !isOffline(id);
    }

    /** The directory that contains a log. */
    public LogStore of(PartitionLog log) {
        for (LogStore directory : all) {
            if (log.directory().startsWith(directory.path() + "/")) {
                return directory;
            }
        }
        throw new IllegalArgumentException(log.directory() + " is not in a log directory");
    }

    /**
     * Selects the directory for a new log: the assigned directory, or else the suitable directory with the fewest
     * logs. An offline directory may already contain the partition's log. While any directory is offline, an
     * unassigned directory is therefore selected only for a replica that can safely start empty.
     *
     * @param assigned the directory that the controller assigned, or zero
     * @param mayBeginEmpty whether an empty log is correct even if the replica had records
     * @return null if no directory can be used now
     */
    public @Nullable LogStore place(Uuid assigned, boolean mayBeginEmpty, Origin origin) {
        List<LogStore> candidates = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
            LogStore directory = all.get((shard + i) % all.size());
            if (directory.health().isOnline()) {
                if (directory.requireDirectoryId().equals(assigned)) {
                    return directory;
                }
                candidates.add(directory);
            }
        }
        if (candidates.size() < all.size() && !(mayBeginEmpty && DirectoryIds.isReserved(assigned))) {
            return null;
        }
        // A cordoned directory stays usable, because the controller may have placed the replica before the cordon.
        prefer(candidates, directory -> !isCordoned(directory));
        prefer(candidates, directory -> !directory.space().isShort());
        prefer(candidates, directory -> headroomBytes(directory) >= 0);
        if (origin != Origin.NEW_PARTITION) {
            ToLongFunction<LogStore> available = directory -> origin == Origin.BALANCER ? headroomBytes(directory)
                    : directory.space().freeBytes() / (1 + copiesIn(directory).size());
            long minBytes = DiskCapacity.guaranteedBytes(candidates.stream().mapToLong(available).max().orElse(0));
            prefer(candidates, directory -> available.applyAsLong(directory) >= minBytes);
        }
        return candidates.stream().min(Comparator.comparingInt(this::count)).orElse(null);
    }

    private static void prefer(List<LogStore> candidates, Predicate<LogStore> isPreferred) {
        if (candidates.stream().anyMatch(isPreferred)) {
            candidates.removeIf(isPreferred.negate());
        }
    }

    /** The usage limit of a directory's disk, according to {@code seedlog.balancer.max.disk.percent}. */
    public long maxBytes(LogStore directory) {
        return DiskCapacity.maxBytes(directory.space().totalBytes(), maxDiskPercent);
    }

    private long headroomBytes(LogStore directory) {
        return maxBytes(directory) - (directory.space().totalBytes() - directory.space().freeBytes());
    }

    /** Records whether a reassignment is still copying a log to this broker. */
    public void setCopying(PartitionLog log, boolean isCopying) {
        copies.values().forEach(logs -> logs.remove(log));
        if (isCopying) {
            copiesIn(of(log)).add(log);
        }
    }

    private Set<PartitionLog> copiesIn(LogStore directory) {
        return copies.computeIfAbsent(directory, any -> new LinkedHashSet<>());
    }

    /**
     * Quarantines an unused log by renaming it.
     *
     * @return false if the log directory is offline, in which case the log stays until the next startup
     */
    public boolean quarantine(PartitionLog log, QuarantineReason reason) {
        try {
            of(log).quarantine(log, reason);
            return true;
        } catch (LogDirectoryOffline e) {
            LOG.warn("Failed to rename {}: {}", log.directory(), e.getMessage());
            return false;
        }
    }

    /**
     * Deletes a log, including its quarantined files if the topic was deleted. Has no effect in an offline directory.
     */
    public void delete(PartitionLog log, boolean withTopic) {
        try {
            if (withTopic) {
                of(log).deleteWithTopic(log);
            } else {
                of(log).delete(log);
            }
        } catch (LogDirectoryOffline e) {
            LOG.warn("Failed to rename the deleted log of {}: {}", log.partition(), e.getMessage());
        }
    }

    /** Records that a log was opened or created in a directory. */
    public void added(PartitionLog log) {
        counts.merge(of(log).path(), 1, Integer::sum);
    }

    /** Records that a log was removed. */
    public void removed(PartitionLog log) {
        setCopying(log, false);
        counts.merge(of(log).path(), -1, Integer::sum);
    }

    /** Records that a log has moved to another directory. */
    public void moved(LogStore from, LogStore to) {
        counts.merge(from.path(), -1, Integer::sum);
        counts.merge(to.path(), 1, Integer::sum);
    }

    private int count(LogStore directory) {
        return counts.getOrDefault(directory.path(), 0);
    }

    /** Writes all appends that were queued in this event loop iteration. */
    public void writeAll() {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).turnWrites().writeAll();
            all.get(i).space().endTurn();
        }
    }

    /** Whether this shard reports the events that concern the whole node. */
    public boolean isFirstShard() {
        return shard == 0;
    }

    /** The probes of this shard. */
    public Probes probes() {
        return all().get(0).probes();
    }
}
