package dev.seedlog.log;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.integrity.Inventory;

/**
 * Provides and persists the facts about a log that recovery reads after a restart.
 *
 * <p>Call {@link PartitionLog#checkpointing} for each use: the instance changes when the log moves to another log
 * directory.
 */
public final class LogCheckpointing {

    private final LogStorage storage;
    private final LogState log;

    LogCheckpointing(LogStorage storage) {
        this.storage = storage;
        this.log = storage.state;
    }

    /** The offsets for the directory's checkpoints. */
    public LogOffsets offsets() {
        return log.checkpointedOffsets();
    }

    /** The high watermark of {@link #offsets}. */
    public long highWatermark() {
        return log.checkpointedHighWatermark();
    }

    /**
     * Lowers the log's offset in the cleaner checkpoint to the end of its compacted part, if it is higher. Earlier
     * truncations must be durable.
     *
     * @return false if nothing is written; then {@code done} is not called
     */
    public boolean lowerCleanedOffset(DiskDone done) {
        return log.lowerCleanedOffset(done);
    }

    /** Persists the current {@link Inventory}. Calls {@code done} immediately if the file is already up to date. */
    public void updateInventory(DiskDone done) {
        storage.flushes.inventory().update(done);
    }

    /**
     * Stores the topic id, if a power failure has removed the file that had it.
     *
     * @throws LogDirectoryOffline if that fails
     */
    public void rememberTopicId(Uuid id) {
        try {
            log.assignTopicId(id);
            storage.flushes.onCreated();
        } catch (DiskException e) {
            throw log.context.health().fail("writing the topic id of " + log.directory(), e);
        }
    }
}
