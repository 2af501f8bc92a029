package dev.seedlog.log.directory;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.Probes;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.TurnWrites;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CleanerCheckpoints;
import dev.seedlog.log.file.DirectoryHealth;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.recovery.LogRecovery;
import dev.seedlog.log.segment.DirectorySpace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The logs of one shard in one log directory: loads, creates and deletes them. The shard that owns the directory has a
 * {@link LogDirectory}, other shards have a {@link DirectoryShare}.
 */
public interface LogStore extends CleanerCheckpoints {

    String path();

    /** The path that responses and metrics show, as in Kafka. */
    default String absolutePath() {
        return disk().absolutePath(path());
    }

    /** The directory's own id, once it is open. */
    @Nullable Uuid directoryId();

    /** Whether it is online, as this shard knows it. */
    DirectoryHealth health();

    /** Its free space, as this shard knows it. */
    DirectorySpace space();

    /** The disk of this shard. */
    Disk disk();

    /** The probes of this shard. */
    Probes probes();

    /** The queued writes of this shard's logs, for the end of each turn. */
    TurnWrites turnWrites();

    /** The partitions whose logs were in the directory when it was opened, and are not loaded yet. */
    List<TopicPartition> partitions();

    /** Prepares to load a log on this shard. When it is READY it must be given to {@link #add}. */
    LogRecovery recover(TopicPartition partition, LogConfig config, PartitionLog.Listener logListener,
            Runnable onFlushed);

    /** Includes a log in the checkpoints from now on. */
    void add(PartitionLog log);

    /**
     * Creates an empty log on this shard.
     *
     * @throws LogDirectoryOffline if that fails
     */
    PartitionLog create(TopicPartition partition, Uuid topicId, LogConfig config, PartitionLog.Listener logListener);

    /**
     * Creates an empty log on this shard, as the copy of a log in another log directory.
     *
     * @throws LogDirectoryOffline if that fails
     */
    PartitionLog createCopy(PartitionLog original, PartitionLog.Listener logListener);

    /** Whether there is a directory with the name of a partition's log, even if it cannot be used. */
    boolean hasDirectoryOf(TopicPartition partition);

    /** Whether the partition's log that was found here is such a copy. */
    boolean hasCopy(TopicPartition partition);

    /** Deletes and renames the logs of this shard. */
    LogDeleter deleter();

    /**
     * Deletes a log of this shard: renames its directory at once, and deletes it after the configured delay. Its
     * set-aside files stay.
     *
     * @throws LogDirectoryOffline if that fails
     */
    default void delete(PartitionLog log) {
        deleter().delete(log, false);
    }

    /** Like {@link #delete}, for a deleted topic: the set-aside files are deleted too. */
    default void deleteWithTopic(PartitionLog log) {
        deleter().delete(log, true);
    }

    /**
     * Renames the directory of a log that must not be served, and never changes it again. The log may belong to a
     * deleted topic, or to one that the metadata lost.
     *
     * @throws LogDirectoryOffline if that fails
     */
    default void setAside(PartitionLog log, StrayReason reason) {
        deleter().setAside(log, reason);
    }

    /** The id of a directory that has been opened. */
    default Uuid requireDirectoryId() {
        return requireNonNull(directoryId());
    }
}
