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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets aside the records that a truncation removes, if they may have been committed. A follower does what its leader
 * says, but the leader may have lost records; then these files are the only copy.
 *
 * <p>Records below the high watermark were committed. Records from before the start of this process may have been,
 * because the checkpoint of high watermarks is some seconds old after a crash.
 *
 * <p>The segment in which the log continues is copied from the new end on. Later segments are only renamed.
 */
final class TruncatedRecords {

    private static final Logger LOGGER = LoggerFactory.getLogger(TruncatedRecords.class);
    private static final long NOTHING = Long.MAX_VALUE;

    private final LogState log;
    private final Timer sliceTimer;
    /** The end of the records that were loaded at the start and have not been truncated since. */
    private long loadedEndOffset;
    /** The first offset that the pending truncation sets aside, or {@link #NOTHING}. */
    private long fromOffset = NOTHING;
    private long flushedEndOffset = NOTHING;
    @LateInit
    private String ending;
    private @Nullable Flush flush;

    TruncatedRecords(LogState log) {
        this.log = log;
        this.loadedEndOffset = log.offsets.end();
        this.sliceTimer = log.context.timers().create("log set aside", () -> requireNonNull(flush).advance());
    }

    /**
     * Decides whether the records from {@code offset} on are set aside. The log's offsets have not changed yet. A voter
     * never truncates committed metadata, and the copy of a log has no records of its own.
     */
    void onTruncating(long offset) {
        stop();
        long first = Math.max(offset, log.offsets.start());
        boolean mayBeCommitted = first < Math.max(log.offsets.highWatermark(), loadedEndOffset);
        loadedEndOffset = Math.min(loadedEndOffset, offset);
        if (!mayBeCommitted || !log.kind.isRepairable()) {
            return;
        }
        fromOffset = Math.min(fromOffset, first);
        flushedEndOffset = Math.min(flushedEndOffset, log.offsets.flushedEnd());
        if (first < log.offsets.highWatermark()) {
            log.setAsideCommittedRecords += log.offsets.highWatermark() - first;
            reportCommitted(first);
        } else {
            log.context.probes().report(LOGGER,
                    new LogEvent.SetAsideUncertain(log.partition, first, log.offsets.end() - 1, log.directory));
        }
    }

    private void reportCommitted(long firstOffset) {
        if (log.damage.isEmpty()) {
            log.context.probes().report(LOGGER,
                    new LogEvent.SetAsideCommitted(log.partition, firstOffset, log.offsets.highWatermark() - 1,
                            log.directory));
        } else {
            log.context.probes().report(LOGGER,
                    new LogEvent.SetAsideForRepair(log.partition, firstOffset, log.offsets.highWatermark() - 1,
                            log.directory));
        }
    }

    /** Whether the pending truncation sets records aside. */
    boolean isPending() {
        return fromOffset != NOTHING;
    }

    /**
     * Makes the records durable outside the segment in which the log continues. {@code done} is not called if another
     * truncation begins before.
     *
     * @param continued the segment whose file is truncated or replaced; null if the log continues in a new one
     */
    void flush(@Nullable Segment continued, DiskDone done) {
        ending = log.context.newStrayEnding(log.directory, "truncated");
        SegmentTailCopy copy = null;
        int position = continued == null ? 0 : continued.positionOf(fromOffset);
        if (continued != null && position < continued.sizeBytes()) {
            String path = LogFileNames.file(log.directory, log.offsets.end(), LogFileNames.LOG);
            copy = new SegmentTailCopy(log.context.disk(), continued, position, path + ending);
        }
        flush = new Flush(copy, done);
        flush.advance();
    }

    /**
     * Renames the segments with such records and takes them out of the log, the last one first.
     *
     * @param continued as in {@link #flush}; it stays
     * @return the renamed segments
     */
    List<Segment> renameSegments(@Nullable Segment continued) {
        List<Segment> renamed = new ArrayList<>();
        int first = Math.max(0, log.segments.floor(fromOffset));
        for (int number = log.segments.size() - 1; isPending() && number >= first; number--) {
            Segment segment = log.segments.get(number);
            if (segment != continued && segment.sizeBytes() > 0) {
                segment.setAside(ending);
                log.segments.remove(number);
                log.snapshots.delete(segment.baseOffset());
                renamed.add(segment);
            }
        }
        if (isPending()) {
            log.context.probes().hit("log.truncation.set-aside");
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
                log.context.disk().flushDirectory(log.directory, this::onOperation);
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
            } else if (failure != null && !log.closed) {
                log.context.health().fail("flushing " + log.directory, failure);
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
