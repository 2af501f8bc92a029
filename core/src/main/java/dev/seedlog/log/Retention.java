package dev.seedlog.log;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.SegmentRewrites.Kind;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.segment.Segment;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes segments that exceed the retention time or size, or that lie below the log start offset.
 *
 * <p>Recovery must be able to distinguish deleted segments from lost segments, and a power failure can undo any subset
 * of the deletions. Three things are therefore made durable before any file is deleted:
 *
 * <ul>
 *   <li>The new log start offset. If deleted files reappear, recovery deletes them again.
 *   <li>A recovery point beyond the deleted segments. If the log start offset checkpoint is lost, the recovery point
 *       shows that a gap after a reappeared segment is not the end of the log.
 *   <li>A segment list ({@link Inventory}) with the new log start offset. Otherwise, losing the log start offset
 *       checkpoint would make recovery report the deleted segments as missing.
 * </ul>
 */
final class Retention {

    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    private final LogState log;
    private final FlushTracker flushes;
    private final LogAppender appender;
    private final DelayedDeletes deletes;
    private final BooleanSupplier truncating;
    private boolean awaitingFlush;

    Retention(LogState log, FlushTracker flushes, LogAppender appender, DelayedDeletes deletes,
            BooleanSupplier truncating) {
        this.log = log;
        this.flushes = flushes;
        this.appender = appender;
        this.deletes = deletes;
        this.truncating = truncating;
    }

    /** See {@link PartitionLog#applyRetention}. */
    int apply() {
        return deleteOldest(() -> countExpired(log.context.clock().expiryMillis()));
    }

    /** See {@link PartitionLog#hasExpiredSegments}. */
    boolean hasExpiredSegments() {
        return log.search(() -> countExpired(log.context.clock().expiryMillis())) > countBelow(log.offsets.start());
    }

    /** See {@link PartitionLog#deleteBelowLogStart}. */
    void deleteBelowStart() {
        deleteOldest(() -> log.offsets.start() == log.offsets.end() && log.segments.active().sizeBytes() > 0
                ? log.segments.size() : countBelow(log.offsets.start()));
    }

    private int deleteOldest(IntSupplier segmentCount) {
        log.context.health().check();
        // Write the queue first, because a busy partition always has queued records.
        appender.write();
        int expired = log.search(segmentCount::getAsInt);
        // If there is no capacity for a roll, leave the active segment for the next retention check.
        if (expired == log.segments.size()
                && !(log.context.rolls().hasSpace() && log.context.space().tryTakeForRoll())) {
            expired--;
        }
        if (expired == 0 || !appender.isQueueEmpty() || truncating.getAsBoolean()) {
            return 0;
        }
        try {
            if (expired == log.segments.size()) {
                appender.roll(log.offsets.end());
            }
            long newStart = log.segments.get(expired).baseOffset();
            if (newStart > log.offsets.start()) {
                advanceStartTo(newStart, log.search(() -> expiry(newStart)));
            } else {
                onStartMoved();
            }
        } catch (DiskException e) {
            throw log.context.health().fail("applying retention to " + log.directory(), e);
        }
        return expired;
    }

    /** Creates the event that says which limit, size or time, caused the last expired segment to be deleted. */
    private LogEvent expiry(long newStart) {
        int expired = countBelow(newStart);
        long remainingBytes = log.segments.all().stream().skip(expired).mapToLong(Segment::sizeBytes).sum();
        LogConfig config = log.config();
        boolean exceedsRetentionBytes = config.retentionBytes() >= 0 && remainingBytes >= config.retentionBytes();
        if (config.retentionMs() < 0 || exceedsRetentionBytes) {
            return new LogEvent.DeletedBySize(log.partition, log.offsets.start(), newStart - 1, config.retentionBytes(),
                    remainingBytes);
        }
        long ageMs = log.context.clock().expiryMillis() - log.segments.get(expired - 1).ageStartMs(config.ageBasis());
        return new LogEvent.DeletedByAge(log.partition, log.offsets.start(), newStart - 1, config.retentionMs(), ageMs);
    }

    /** Advances the log start offset; a lower offset is ignored. Segments below the new start are deleted later. */
    void deleteBefore(long offset, LogEvent.DeletionCause cause) {
        if (offset > log.offsets.start()) {
            advanceStartTo(offset, new LogEvent.Deleted(log.partition, log.offsets.start(), offset - 1, cause));
        }
    }

    private void advanceStartTo(long offset, LogEvent deletion) {
        log.offsets.advanceStart(offset);
        log.context.probes().report(LOG, deletion);
        log.context.probes().deleted(log.topicId(), log.directory(), offset);
        // If the checkpoint is lost, only the inventory's start offset distinguishes deleted segments from lost
        // segments.
        flushes.inventory().update();
        onStartMoved();
    }

    /** Advances the log start offset past lost records; a lower offset is ignored. */
    void skipTo(long offset) {
        if (offset > log.offsets.start()) {
            log.offsets.advanceHighWatermark(offset);
            log.offsets.advanceStart(offset);
            onStartMoved();
        }
    }

    /** The number of oldest segments that retention deletes. */
    private int countExpired(long nowMs) {
        LogConfig config = log.config();
        int expired = 0;
        // Retention applies only if cleanup.policy (log.cleanup.policy) contains "delete". A tiered log follows the
        // manifest in its object store instead.
        if (!config.deletes() || config.tiering().isEnabled()) {
            return countBelow(log.offsets.start());
        }
        // The log keeps at least retention.bytes (log.retention.bytes).
        long surplusBytes = config.retentionBytes() < 0 ? -1 : log.segments.sizeBytes() - config.retentionBytes();
        for (int number = 0; number < log.segments.size(); number++) {
            Segment segment = log.segments.get(number);
            boolean last = number == log.segments.size() - 1;
            boolean isEmptyActiveSegment = last && segment.sizeBytes() == 0;
            if (log.segments.endOffset(number, log.offsets.end()) > log.offsets.highWatermark()
                    || isEmptyActiveSegment) {
                break;
            }
            // A segment expires after retention.ms (log.retention.ms, log.retention.minutes, log.retention.hours).
            long ageMs = nowMs - segment.ageStartMs(config.ageBasis());
            boolean old = config.retentionMs() >= 0 && ageMs > config.retentionMs();
            boolean surplus = surplusBytes >= segment.sizeBytes();
            if (old || surplus) {
                expired = number + 1;
            } else if (segment.hasRecords()) {
                // An empty segment does not stop the scan; it expires with its successor.
                break;
            }
            surplusBytes -= segment.sizeBytes();
        }
        return Math.max(expired, countBelow(log.offsets.start()));
    }

    private int countBelow(long offset) {
        int below = 0;
        while (below + 1 < log.segments.size()
                && log.segments.get(below + 1).baseOffset() <= offset) {
            below++;
        }
        return below;
    }

    /** Checkpoints the new log start offset, then deletes the segments below that offset. */
    private void onStartMoved() {
        checkpoint(log.offsets.start());
    }

    private void checkpoint(long start) {
        try {
            LogOffsets offsets = log.checkpointedOffsets();
            log.context.checkpoints().checkpoint(log.partition, offsets,
                    failure -> updateInventory(start, offsets.recoveryPoint(), failure));
        } catch (DiskException e) {
            throw log.context.health().fail("writing the log start offset of " + log.directory(), e);
        }
    }

    private void updateInventory(long durableStart, long durableRecoveryPoint, @Nullable DiskException failure) {
        if (!mayProceed(failure)) {
            return;
        }
        try {
            flushes.inventory().update(problem -> removeBelowStart(durableStart, durableRecoveryPoint, problem));
        } catch (DiskException e) {
            log.context.health().fail("writing the inventory of " + log.directory(), e);
        }
    }

    /**
     * Whether segment deletion may continue after the log start offset checkpoint was written. A failed write takes the
     * log directory offline.
     */
    private boolean mayProceed(@Nullable DiskException failure) {
        if (failure != null) {
            log.context.health().fail("writing the log start offset of " + log.directory(), failure);
            return false;
        }
        // A compaction or truncation reads these segments; retention resumes when it has ended.
        return log.isUsable() && !log.rewrites.isRunning(Kind.COMPACTION) && !truncating.getAsBoolean();
    }

    /** Deletes the segments that a compaction or truncation was still reading. */
    void resume() {
        if (countBelow(log.offsets.start()) > 0) {
            onStartMoved();
        }
    }

    private void removeBelowStart(long durableStart, long durableRecoveryPoint, @Nullable DiskException failure) {
        if (!mayProceed(failure)) {
            return;
        }
        // The log start offset may have advanced again. Only delete segments below the value that is durable.
        long start = Math.min(durableStart, log.offsets.start());
        long firstKept = log.segments.get(countBelow(start)).baseOffset();
        if (log.offsets.recoveryPoint() < firstKept || flushes.isSnapshotPending(firstKept)) {
            awaitFlush(start, durableRecoveryPoint);
            return;
        }
        try {
            if (durableRecoveryPoint < firstKept) {
                checkpoint(start);
                return;
            }
            log.epochs().startAt(start, log.epochs().epochOf(start - 1));
            for (int count = countBelow(start); count > 0; count--) {
                remove(log.segments.removeFirst());
                assert log.segments.first().baseOffset() <= start : "retention deleted readable records";
            }
        } catch (DiskException e) {
            log.context.health().fail("deleting segments of " + log.directory(), e);
        } catch (LogDirectoryOffline e) {
            // The log directory's failure listener has already been notified.
        }
    }

    /**
     * Waits until the recovery point and the producer snapshots have reached the first retained segment. Duplicate
     * detection after a restart depends on the snapshot at that segment's base offset.
     */
    private void awaitFlush(long durableStart, long durableRecoveryPoint) {
        if (!awaitingFlush) {
            awaitingFlush = true;
            flushes.awaitSnapshots(() -> {
                awaitingFlush = false;
                removeBelowStart(durableStart, durableRecoveryPoint, null);
            });
        }
    }

    /**
     * Schedules deletion of a segment that was removed from the segment list. The producer snapshot at its base offset
     * is kept if a compacted segment now starts at that offset.
     */
    void remove(Segment segment) {
        assert !log.segments.contains(segment) : "a segment must leave the log before it is deleted";
        flushes.onRemoved(segment);
        flushes.onDirectoryChanged();
        List<String> renamed = segment.renameDeleted();
        if (!log.segments.hasBase(segment.baseOffset())) {
            log.snapshots.delete(segment.baseOffset());
        }
        // Running fetches may read the file for file.delete.delay.ms (log.segment.delete.delay.ms).
        deletes.add(segment, renamed, log.config().fileDeleteDelayMs());
    }
}
