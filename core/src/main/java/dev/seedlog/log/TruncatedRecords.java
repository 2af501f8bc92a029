package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentTailCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves truncated records to quarantine files if the records may have been committed. A follower always truncates to
 * match the leader, but if the leader has lost records, the quarantined files are the only remaining copy.
 *
 * <p>Records below the high watermark are known to be committed. Records that were already in the log at startup may be
 * committed too, because the high watermark checkpoint can be several seconds out of date after a crash.
 *
 * <p>For the segment that contains the new log end offset, the truncated tail is copied to a separate file. Later
 * segments are simply renamed.
 */
final class TruncatedRecords {

    private static final Logger LOGGER = LoggerFactory.getLogger(TruncatedRecords.class);
    private static final long NOTHING = Long.MAX_VALUE;

    private final LogState log;
    private final Timer sliceTimer;
    /** The end offset of the records that were loaded at startup and have not been truncated since. */
    private long loadedEndOffset;
    /** The first offset that the pending truncation quarantines, or {@link #NOTHING}. */
    private long fromOffset = NOTHING;
    /** The flushed end offset before the pending truncation. Later segments are flushed before they are renamed. */
    private long flushedEndOffset = NOTHING;
    /** The file name suffix of the pending truncation's quarantined files. */
    @LateInit
    private String ending;
    /** The running copy and flush, or null. */
    private @Nullable Flush flush;
    /** The number of committed offsets that have been quarantined since startup, other than to repair this log. */
    private long committedCount;

    TruncatedRecords(LogState log) {
        this.log = log;
        this.loadedEndOffset = log.offsets.end();
        this.sliceTimer = log.context.timers().create("log quarantine", () -> requireNonNull(flush).advance());
    }

    /**
     * Decides whether to quarantine the records at or above {@code offset}. Must be called before the log's offsets
     * change. Only partition replicas need this: a Raft voter never truncates committed metadata, and a future log only
     * duplicates its source.
     */
    void onTruncating(long offset) {
        stop();
        long first = Math.max(offset, log.offsets.start());
        boolean mayBeCommitted = first < Math.max(log.offsets.highWatermark(), loadedEndOffset);
        loadedEndOffset = Math.min(loadedEndOffset, offset);
        if (!mayBeCommitted || !log.kind().isRepairable()) {
            return;
        }
        fromOffset = Math.min(fromOffset, first);
        flushedEndOffset = Math.min(flushedEndOffset, log.offsets.flushedEnd());
        if (first < log.offsets.highWatermark()) {
            reportCommitted(first);
        } else {
            log.context.probes().report(LOGGER,
                    new LogEvent.QuarantinedUncertain(log.partition, first, log.offsets.end() - 1, log.directory()));
        }
    }

    private void reportCommitted(long firstOffset) {
        if (log.corruption.isEmpty()) {
            committedCount += log.offsets.highWatermark() - firstOffset;
            log.context.probes().report(LOGGER,
                    new LogEvent.QuarantinedCommitted(log.partition, firstOffset, log.offsets.highWatermark() - 1,
                            log.directory()));
        } else {
            log.context.probes().report(LOGGER,
                    new LogEvent.QuarantinedForRepair(log.partition, firstOffset, log.offsets.highWatermark() - 1,
                            log.directory()));
        }
    }

    /** Whether the pending truncation quarantines records. */
    boolean isPending() {
        return fromOffset != NOTHING;
    }

    long committedCount() {
        return committedCount;
    }

    /** Takes over the count of the log that this future log replaces. */
    void continueFrom(TruncatedRecords original) {
        committedCount = original.committedCount;
    }

    /**
     * Makes the records to be quarantined durable, copying them out of the segment that will be truncated. {@code done}
     * is not called if another truncation starts first.
     *
     * @param continued the segment whose file is truncated or replaced; null if the log continues in a new segment
     */
    void flush(@Nullable Segment continued, DiskDone done) {
        ending = log.context.newStrayEnding(log.directory(), "truncated");
        SegmentTailCopy copy = null;
        int position = continued == null ? 0 : continued.positionOf(fromOffset);
        if (continued != null && position < continued.sizeBytes()) {
            String path = LogFileNames.file(log.directory(), log.offsets.end(), LogFileNames.LOG);
            copy = new SegmentTailCopy(log.context.disk(), continued, position, path + ending);
        }
        flush = new Flush(copy, done);
        flush.advance();
    }

    /**
     * Quarantines entire segments by renaming them and removing them from the log, newest first.
     *
     * @param continued as in {@link #flush}; this segment stays in the log
     * @param delete deletes an empty segment beyond the new log end offset. If that segment outlived the earlier
     *     segments in a crash, recovery would report their records as lost
     * @return the renamed segments
     */
    List<Segment> renameSegments(@Nullable Segment continued, Consumer<Segment> delete) {
        assert flush == null : "the quarantined records are not durable yet";
        List<Segment> renamed = new ArrayList<>();
        int first = Math.max(0, log.segments.floor(fromOffset));
        for (int number = log.segments.size() - 1; isPending() && number >= first; number--) {
            Segment segment = log.segments.get(number);
            if (segment != continued && segment.sizeBytes() > 0) {
                segment.quarantine(ending);
                log.segments.remove(number);
                log.snapshots.delete(segment.baseOffset());
                renamed.add(segment);
            } else if (segment.baseOffset() > log.offsets.end()) {
                log.segments.remove(number);
                delete.accept(segment);
            }
        }
        if (isPending()) {
            log.context.probes().hit("log.truncation.quarantined");
        }
        fromOffset = NOTHING;
        flushedEndOffset = NOTHING;
        return renamed;
    }

    /** Abandons a running flush. */
    void stop() {
        sliceTimer.stop();
        if (flush != null) {
            flush.close();
        }
    }

    /** Completes the copy, and then flushes it together with the unflushed segments that will be renamed. */
    private final class Flush {
        private final @Nullable SegmentTailCopy copy;
        private final DiskDone done;
        private int operations = 1;

        private Flush(@Nullable SegmentTailCopy copy, DiskDone done) {
            this.copy = copy;
            this.done = done;
        }

        private void advance() {
            try {
                if (copy != null && !copy.advance()) {
                    sliceTimer.startIn(0);
                    return;
                }
                if (copy != null) {
                    flush(copy.file());
                }
                int first = Math.max(0, log.segments.floor(Math.max(fromOffset, flushedEndOffset)));
                log.segments.all().subList(first, log.segments.size()).forEach(segment -> flush(segment.file()));
                log.context.disk().flushDirectory(log.directory(), this::onOperation);
            } catch (DiskException e) {
                onOperation(e);
            }
        }

        private void flush(DiskFile file) {
            operations++;
            file.flush((generation, end, failure) -> onOperation(failure));
        }

        private void onOperation(@Nullable DiskException failure) {
            if (flush == this && (failure != null || --operations == 0)) {
                close();
                done.onDone(failure);
            } else if (failure != null && !log.isClosed()) {
                log.context.health().fail("flushing " + log.directory(), failure);
            }
        }

        private void close() {
            flush = null;
            if (copy != null) {
                copy.file().close();
            }
        }
    }
}
