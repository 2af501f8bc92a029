package dev.seedlog.node.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.Faults;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.io.DirectorySpace;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.wire.extension.DiskUsageField;
import dev.seedlog.wire.extension.LogSizesField;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the storage statistics in broker heartbeats. Disk usage is included in every heartbeat. Log sizes are
 * collected from all shards only when the controller requests them.
 */
public final class StorageReporter {
    /** Makes the small logs of a simulation large enough to matter to the balancer. */
    private static final long INFLATION_FACTOR = 1 << 14;

    private final ShardMailbox mailbox;
    private final List<LogSizesField> parts = new ArrayList<>();
    /** The completion callback of the log size collection in progress, or null if there is none. */
    private @Nullable Runnable whenCollected;
    private @Nullable LogSizesField collected;
    private DiskUsageField usage = new DiskUsageField(0, 0, List.of());

    public StorageReporter(ShardMailbox mailbox) {
        this.mailbox = mailbox;
    }

    /** The sizes of one shard's logs. */
    static LogSizesField sizesOf(ReplicaManager replicas, Faults faults) {
        // The rare path acts as if retention had deleted most records right after the report.
        long scale = faults.at("balancer.sizes.inflated") ? INFLATION_FACTOR : 1;
        return new LogSizesField(
                replicas.directories().all().stream().filter(each -> each.health().isOnline())
                        .map(each -> new LogSizesField.DirectoryEntry(each.requireDirectoryId(),
                                each.deleter().pendingBytes(), replicas.moves().incomingBytes(each)))
                        .toList(),
                replicas.all().stream().filter(replica -> replica.log() != null)
                        .map(replica -> new LogSizesField.LogEntry(replica.topicId(), replica.partition(),
                                scale * replica.requireLog().sizeBytes()))
                        .toList());
    }

    /**
     * Returns the combined usage of the file systems that can accept new replicas. If every directory is cordoned, the
     * cordoned directories are counted instead. Directories that are offline or cannot be measured are omitted.
     */
    static DiskUsageField usageOf(LogDirectories directories) {
        List<LogStore> online = directories.all().stream()
                .filter(each -> each.health().isOnline() && each.space().totalBytes() > 0).toList();
        List<LogStore> open = online.stream().filter(each -> !directories.isCordoned(each)).toList();
        Set<String> fileSystems = new TreeSet<>();
        List<DiskUsageField.Entry> entries = new ArrayList<>();
        long totalBytes = 0;
        long usedBytes = 0;
        for (LogStore directory : open.isEmpty() ? online : open) {
            DirectorySpace space = directory.space();
            var entry = new DiskUsageField.Entry(directory.requireDirectoryId(), space.fileSystemId(),
                    space.totalBytes(), space.totalBytes() - space.freeBytes());
            entries.add(entry);
            if (fileSystems.add(entry.fileSystemId())) {
                totalBytes += entry.totalBytes();
                usedBytes += entry.usedBytes();
            }
        }
        return new DiskUsageField(totalBytes, usedBytes, entries);
    }

    public void onUsage(DiskUsageField measured) {
        usage = measured;
    }

    /** The usage that shard 0 has most recently reported. */
    public DiskUsageField diskUsage() {
        return usage;
    }

    /** Requests the log sizes from all shards, unless a collection is already in progress. */
    public void collectSizes(Runnable done) {
        if (whenCollected == null) {
            whenCollected = done;
            mailbox.sendToOthers(new ShardControlMessage.MeasureLogs());
        }
    }

    /** Records the log sizes reported by one shard. */
    public void onSizes(LogSizesField ofShard) {
        parts.add(ofShard);
        if (parts.size() == mailbox.count()) {
            collected = new LogSizesField(parts.stream().flatMap(part -> part.directories().stream()).toList(),
                    parts.stream().flatMap(part -> part.logs().stream()).toList());
            parts.clear();
            Runnable done = requireNonNull(whenCollected);
            whenCollected = null;
            done.run();
        }
    }

    /**
     * Returns and clears the collected log sizes, or returns null if there are none. If the heartbeat that carries the
     * sizes is lost, the controller requests them again.
     */
    public @Nullable LogSizesField takeSizes() {
        LogSizesField sizes = collected;
        collected = null;
        return sizes;
    }
}
