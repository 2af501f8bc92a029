package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentIndexes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates, connects and closes the components that operate on a log's files in one log directory: appending, flushing,
 * truncation, reading and retention. When a log moves to another log directory (KIP-113), the {@link PartitionLog} and
 * the future log swap their {@code LogStorage} instances.
 *
 * <p>The public methods are for the subpackages that maintain a log's files. All other code uses {@link PartitionLog}.
 */
public final class LogStorage {

    /** Receives the events of {@code PartitionLog.Listener} for the log that currently uses this storage. */
    interface Owner {

        void onWritten();

        void onFlushed();

        void onReadable();

        void onAppendable();

        void onCorruptionSuspected();

        void onCorruptionChanged();

        boolean isMissingProducerState();
    }

    public final LogState state;
    public final FlushTracker flushes;
    public final LogReader reader;
    final LogAppender appender;
    final Retention retention;
    final TruncatedRecords truncated;
    final LogTruncation truncation;

    private final DelayedDeletes deletes;
    @LateInit
    private Owner owner;
    /** The number of completed truncations and of changes to the corrupt ranges. */
    private long repairEvents;
    /** The callback of a clean shutdown that waits for a truncation, or null. */
    private @Nullable Runnable closeWhenAppendable;

    LogStorage(LogState state, TurnWrites turnWrites) {
        RecentAppends recentAppends = new RecentAppends(state);
        this.state = state;
        this.flushes = new FlushTracker(state, () -> owner.onFlushed());
        this.appender = new LogAppender(state, flushes, recentAppends, turnWrites, () -> owner.onWritten());
        this.deletes = new DelayedDeletes(state);
        this.retention = new Retention(state, flushes, appender, deletes, () -> !isAppendable());
        this.reader = new LogReader(state, recentAppends, this::onReadable);
        this.truncated = new TruncatedRecords(state);
        this.truncation = new LogTruncation(state, flushes, appender, reader, retention, truncated, this::onTruncated);
        state.corruption.listen(() -> owner.onCorruptionSuspected(), this::onCorruptionChanged);
    }

    private void onCorruptionChanged() {
        repairEvents++;
        owner.onCorruptionChanged();
    }

    void reportTo(Owner newOwner) {
        owner = newOwner;
    }

    /** A counter that increases with every event that may quarantine data. */
    public long quarantineEvents() {
        return state.offsets.truncations() + repairEvents;
    }

    /** The offset after the last queued record. */
    public long queuedEndOffset() {
        return appender.queuedEndOffset();
    }

    /** Rolls the active segment, and starts the next segment at the log end offset or after a gap. */
    public void rollAt(long baseOffset) {
        appender.rollAt(baseOffset);
    }

    /** Advances a future log's start offset to the start offset of its source. */
    public void adoptStartOffset(long offset) {
        state.context.health().check();
        state.offsets.advanceHighWatermark(offset);
        retention.deleteBefore(offset, DeletionCause.START_OF_SOURCE);
    }

    /** Adds a flushed segment that fills a hole. It replaces an empty segment with the same base offset. */
    public void insertSegment(Segment segment) {
        assert state.rewrites.isRunning(SegmentRewrites.Kind.REPAIR) : "only a repair inserts segments";
        Segment empty = state.segments.put(segment);
        if (empty != null) {
            assert empty.sizeBytes() == 0 : "a repair must not replace records";
            flushes.onRemoved(empty);
            empty.close();
        }
        flushes.inventory().onChanged();
    }

    /** Replaces a segment's indexes with rebuilt indexes, which must be durable. */
    public void replaceIndexes(Segment segment, SegmentIndexes rebuilt) {
        segment.use(rebuilt);
        rebuilt.replaceOld();
        flushes.inventory().onChanged();
    }

    /**
     * Replaces a group of segments with the segment produced by compacting them.
     *
     * @param compactedBelow the end of the compacted range
     */
    public void replaceSegments(List<Segment> replaced, Segment compacted, long compactedBelow) {
        assert state.rewrites.isRunning(SegmentRewrites.Kind.COMPACTION) : "only a compaction replaces segments";
        int number = state.segments.floor(replaced.get(0).baseOffset());
        // Retention waits for a compaction, and a truncation into the compacted range cancels the compaction.
        Invariant.check(number >= 0 && number + replaced.size() < state.segments.size()
                && state.segments.all().subList(number, number + replaced.size()).equals(replaced),
                "log-cleaning-pinned", state.partition,
                "segments under compaction must remain in the log and must not include the active segment");
        state.segments.replace(number, replaced.size(), compacted);
        state.offsets.advanceCompactedBelow(compactedBelow);
        replaced.forEach(retention::remove);
        flushes.inventory().onReplaced();
    }

    /** Deletes the segments below the log start offset that were kept because a compaction was reading them. */
    public void resumeRetention() {
        retention.resume();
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
            throw state.context.health().fail("renaming " + state.directory(), e);
        }
        flushes.onDirectoryRenamed();
    }

    /** Whether no truncation is pending. */
    public boolean isAppendable() {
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
                    state.context.health().fail("writing the inventory of " + state.directory(), failure);
                } else {
                    reportAppendable();
                }
            });
        } catch (DiskException e) {
            throw state.context.health().fail("writing the inventory of " + state.directory(), e);
        }
    }

    /**
     * Tells the listener that appends may resume. If a truncation is pending, it notifies the listener on completion.
     */
    public void reportAppendable() {
        if (isAppendable()) {
            owner.onAppendable();
        }
    }

    /** Called when data that a reader is waiting for becomes readable. */
    public void onReadable() {
        owner.onReadable();
    }

    private void onTruncated() {
        repairEvents++;
        try {
            retention.resume();
        } catch (LogDirectoryOffline e) {
            // The log directory's failure listener has already been notified.
            return;
        }
        owner.onAppendable();
        if (closeWhenAppendable != null) {
            Runnable done = closeWhenAppendable;
            closeWhenAppendable = null;
            closeCleanly(done);
        }
    }

    /** See {@link PartitionLog#closeCleanly}. */
    void closeCleanly(Runnable done) {
        state.rewrites.forEach(SegmentRewrites.Rewrite::onClosing);
        state.context.health().check();
        if (!isAppendable()) {
            closeWhenAppendable = done;
            return;
        }
        appender.write();
        try {
            state.segments.active().seal();
        } catch (DiskException e) {
            throw state.context.health().fail("closing " + state.directory(), e);
        }
        flushes.onSealed(state.segments.active());
        // Writing a snapshot would hide the fact that producer state must still be loaded from the object store.
        if (!owner.isMissingProducerState()) {
            flushes.snapshotAt(state.offsets.end());
        }
        flushes.close(() -> {
            close();
            done.run();
        });
    }

    /** See {@link PartitionLog#close}. */
    void close() {
        if (state.isClosed()) {
            return;
        }
        state.markClosed();
        appender.dropQueued();
        flushes.stop();
        truncation.stop();
        state.rewrites.forEach(SegmentRewrites.Rewrite::stop);
        deletes.stop();
        state.segments.all().forEach(Segment::close);
    }
}
