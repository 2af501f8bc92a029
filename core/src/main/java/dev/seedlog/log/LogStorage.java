package dev.seedlog.log;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.segment.Segment;
import org.jspecify.annotations.Nullable;

/**
 * Creates, connects and closes the components that operate on a log's files in one log directory: appending, flushing,
 * truncation, reading and retention. When a log moves to another log directory (KIP-113), the {@link PartitionLog} and
 * the future log swap their {@code LogStorage} instances.
 */
final class LogStorage {

    final LogState state;
    final FlushTracker flushes;
    final LogAppender appender;
    final Retention retention;
    final LogTruncation truncation;
    final LogReader reader;
    final LogLookup lookup;
    final LogCheckpointing checkpointing;
    final LogCleanup cleanup;
    final CompactableLog compactable;
    private final DelayedDeletes deletes;
    @LateInit
    private PartitionLog log;
    @LateInit
    private PartitionLog.Listener listener;
    private @Nullable Runnable closeWhenAppendable;

    LogStorage(LogState state, TurnWrites turnWrites) {
        this.state = state;
        this.flushes = new FlushTracker(state, () -> listener.onFlushed(log));
        this.appender = new LogAppender(state, flushes, turnWrites, () -> listener.onWritten(log));
        this.deletes = new DelayedDeletes(state);
        this.retention = new Retention(state, flushes, appender, deletes, () -> !isAppendable());
        this.reader = new LogReader(state, this::onReadable);
        this.truncation = new LogTruncation(state, flushes, appender, reader, retention, this::onTruncated);
        this.lookup = new LogLookup(this);
        this.checkpointing = new LogCheckpointing(this);
        this.cleanup = new LogCleanup(this);
        this.compactable = new CompactableStorage(this);
        state.corruption.listen(() -> listener.onCorruptionSuspected(log), this::onCorruptionChanged);
    }

    private void onCorruptionChanged() {
        state.repairEvents++;
        listener.onCorruptionChanged(log);
    }

    /** Sets the log that owns this storage and the listener that receives subsequent events. */
    void reportTo(PartitionLog newLog, PartitionLog.Listener newListener) {
        log = newLog;
        listener = newListener;
    }

    /**
     * Renames a future log's directory. Segments awaiting deletion are deleted first, because a queued flush would
     * otherwise try to open them under their old paths.
     *
     * @throws LogDirectoryOffline if that fails
     */
    void renameCopy(String directory) {
        deletes.deleteAll();
        state.context.health().check();
        try {
            state.renameDirectory(directory);
        } catch (DiskException e) {
            throw state.context.health().fail("renaming " + state.directory, e);
        }
        flushes.onDirectoryRenamed();
    }

    /** Whether no truncation is pending. */
    boolean isAppendable() {
        return !truncation.isPending();
    }

    /** See {@link PartitionLog#lastStableOffset}. */
    long lastStableOffset() {
        return isAppendable() ? state.lastStableOffset() : state.offsets.start();
    }

    /** See {@link PartitionLog#allowGapsBelow}. */
    void allowGapsBelow(long offset) {
        try {
            flushes.inventory().allowGapsBelow(offset, failure -> {
                if (failure != null) {
                    state.context.health().fail("writing the inventory of " + state.directory, failure);
                } else {
                    reportAppendable();
                }
            });
        } catch (DiskException e) {
            throw state.context.health().fail("writing the inventory of " + state.directory, e);
        }
    }

    /**
     * Tells the listener that appends may resume. If a truncation is pending, it notifies the listener on completion.
     */
    void reportAppendable() {
        if (isAppendable()) {
            listener.onAppendable(log);
        }
    }

    /** Called when data that a reader is waiting for becomes readable. */
    void onReadable() {
        listener.onPrefetched(log);
        RemoteLog remote = log.tiers().remote();
        if (remote != null) {
            remote.onLocalReadable();
        }
    }

    private void onTruncated() {
        state.repairEvents++;
        try {
            retention.resume();
        } catch (LogDirectoryOffline e) {
            // The log directory's failure listener has already been notified.
            return;
        }
        listener.onAppendable(log);
        if (closeWhenAppendable != null) {
            Runnable done = closeWhenAppendable;
            closeWhenAppendable = null;
            closeCleanly(done);
        }
    }

    /** See {@link PartitionLog#closeCleanly}. */
    void closeCleanly(Runnable done) {
        state.cancelFill();
        state.context.health().check();
        if (!isAppendable()) {
            closeWhenAppendable = done;
            return;
        }
        appender.write();
        try {
            state.segments.active().seal();
        } catch (DiskException e) {
            throw state.context.health().fail("closing " + state.directory, e);
        }
        flushes.onSealed(state.segments.active());
        // Writing a snapshot would hide the fact that producer state must still be loaded from the object store.
        if (!log.tiers().isMissingProducerState()) {
            flushes.snapshotAt(state.offsets.end());
        }
        flushes.close(() -> {
            close();
            done.run();
        });
    }

    /** See {@link PartitionLog#close}. */
    void close() {
        if (state.closed) {
            return;
        }
        state.closed = true;
        appender.dropQueued();
        flushes.stop();
        truncation.stop();
        state.cancelFill();
        if (state.compaction != null) {
            state.compaction.stop();
        }
        if (state.indexRebuild != null) {
            state.indexRebuild.stop();
        }
        deletes.stop();
        state.segments.all().forEach(Segment::close);
    }
}
