package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.segment.Segment;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates a log in a crash-safe way. The in-memory log end offset changes immediately, but appends are blocked until
 * the truncation is durable. Otherwise, a power failure could bring back truncated records and mix them with newer
 * records. The steps are:
 *
 * <ol>
 *   <li>If the new end offset is below the recovery point or high watermark, lower the checkpoints. Otherwise, recovery
 *       would trust a file that a power failure left partially truncated.
 *   <li>Update the segment list ({@link Inventory}), and quarantine records that may have been committed
 *       ({@link TruncatedRecords}).
 *   <li>Truncate the files, then flush the active segment and the directory while rebuilding the producer state.
 *   <li>Lower the cleaner checkpoint if necessary, and allow appends again.
 * </ol>
 *
 * <p>A new truncation supersedes a pending truncation. Each disk callback carries the log's truncation count as a
 * generation number, so that callbacks from the superseded truncation do not trigger any more steps.
 */
final class LogTruncation {

    /** The phases of a truncation. A new truncation restarts at LOWERING from any state. */
    enum State {
        /** The log can be appended to. */
        NONE,
        /** Writing checkpoints, the inventory or a quarantine copy; segments are unchanged. Followed by FLUSHING. */
        LOWERING,
        /** The files are truncated; flushes, producer state and cleaner checkpoint are pending. Then NONE. */
        FLUSHING
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(LogTruncation.class);
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final LogState log;
    private final FlushTracker flushes;
    private final LogAppender appender;
    private final LogReader reader;
    private final Retention retention;
    private final TruncatedRecords truncated;
    private final Runnable onTruncated;
    private final Timer stepTimer;
    private State state = State.NONE;
    /** Whether the pending truncation removes all segments. */
    private boolean full;
    /** The number of operations that must still complete in the FLUSHING state. */
    private int waitingFor;
    @LateInit
    /** Rebuilds the producer state up to the new log end offset. */
    private ProducerReplay replay;
    @LateInit
    /** The action to run when {@link #stepTimer} fires. */
    private Runnable step;
    /** The corruption error that is blocking the pending truncation, or null. */
    private @Nullable CorruptFileException obstacle;

    /** {@code onTruncated} is called when a truncation is durable. */
    LogTruncation(LogState log, FlushTracker flushes, LogAppender appender, LogReader reader, Retention retention,
            Runnable onTruncated) {
        this.log = log;
        this.flushes = flushes;
        this.appender = appender;
        this.reader = reader;
        this.retention = retention;
        this.truncated = new TruncatedRecords(log);
        this.onTruncated = onTruncated;
        this.stepTimer = log.context.timers().create("log truncation", () -> step.run());
    }

    boolean isPending() {
        return state != State.NONE;
    }

    /** See {@link PartitionLog#checkTruncation}. */
    void check() {
        if (obstacle != null && isPending()) {
            throw obstacle;
        }
    }

    /** See {@link PartitionLog#truncateTo}. */
    boolean truncateTo(long offset) {
        if (offset >= log.offsets.end()) {
            log.epochs.truncateFromEnd(log.offsets.end());
            appender.dropQueued();
            return false;
        }
        if (log.mustDropAllToTruncateTo(offset)) {
            truncateFullyAndStartAt(Math.min(offset, log.offsets.start()));
            return true;
        }
        try {
            long end = offset;
            Segment segment = log.segments.get(log.segments.floor(offset));
            if (offset > segment.baseOffset() && segment.locate(offset, 0)) {
                end = Math.min(offset, log.context.scan().batch().baseOffset());
            }
            endAt(end, log.offsets.start(), false);
        } catch (DiskException e) {
            throw log.context.health().fail("truncating " + log.directory, e);
        }
        return true;
    }

    /** See {@link PartitionLog#truncateFullyAndStartAt}. */
    void truncateFullyAndStartAt(long offset) {
        log.epochs.clear();
        endAt(offset, offset, true);
    }

    private void endAt(long endOffset, long startOffset, boolean removesAll) {
        long checkpointedEnd = Math.max(log.offsets.recoveryPoint(), log.offsets.highWatermark());
        boolean lowersFirst = isPending() || endOffset < checkpointedEnd || startOffset != log.offsets.start();
        // The files of a pending full truncation are still there, and do not belong to the log.
        full = removesAll || full && state == State.LOWERING;
        log.truncations++;
        log.context.probes().report(LOGGER,
                endOffset > log.offsets.end() ? new LogEvent.SkippedAhead(log.partition, log.offsets.end(), endOffset)
                        : new LogEvent.Truncated(log.partition, log.offsets.end(), endOffset,
                                log.offsets.highWatermark()));
        truncated.onTruncating(endOffset);
        log.offsets.truncate(startOffset, endOffset);
        log.reportOffsets();
        log.epochs.truncateFromEnd(endOffset);
        flushes.onTruncated(endOffset);
        appender.dropQueued();
        begin(lowersFirst);
    }

    /**
     * Makes a truncation durable; the log's state has the new end already.
     *
     * @param lowersFirst whether the new end may be below the recovery point or high watermark on disk
     */
    private void begin(boolean lowersFirst) {
        long generation = log.truncations;
        stepTimer.stop();
        obstacle = null;
        state = State.LOWERING;
        log.truncationDeferred = true;
        log.onTruncated();
        if (!lowersFirst) {
            onLowered(generation, null);
            return;
        }
        try {
            // Without the marker, a crash before the files are truncated would look like lost records.
            TruncationMarker.put(log.context.disk(), log.directory);
            log.context.checkpoints().checkpoint(log.partition, log.checkpointedOffsets(),
                    failure -> onLowered(generation, failure));
        } catch (DiskException e) {
            throw log.context.health().fail("truncating " + log.directory, e);
        }
    }

    private void onLowered(long generation, @Nullable DiskException failure) {
        proceed(generation, failure, () -> flushes.inventory().update(problem -> onUnlisted(generation, problem)));
    }

    private void onUnlisted(long generation, @Nullable DiskException failure) {
        if (truncated.isPending()) {
            proceed(generation, failure,
                    () -> truncated.flush(continuedSegment(), problem -> onQuarantined(generation, problem)));
        } else {
            onQuarantined(generation, failure);
        }
    }

    private void onQuarantined(long generation, @Nullable DiskException failure) {
        proceed(generation, failure,
                () -> flushes.afterSnapshotWrites(() -> proceed(generation, null, () -> truncateOnDisk(generation))));
    }

    /** The existing segment at the new log end offset, or null if the log will continue in a new file. */
    private @Nullable Segment continuedSegment() {
        boolean exists = !full || log.segments.hasBase(log.offsets.end());
        return exists ? log.segments.get(log.segments.floor(log.offsets.end())) : null;
    }

    /** Runs the next step, unless the previous step failed or a newer truncation has started. */
    private void proceed(long generation, @Nullable DiskException failure, Runnable next) {
        if (failure != null) {
            log.context.health().fail("truncating " + log.directory, failure);
        } else if (generation == log.truncations && log.context.health().isOnline() && !log.closed) {
            try {
                next.run();
            } catch (DiskException e) {
                // The truncation stays pending, so nothing is appended any more.
                state = State.LOWERING;
                log.context.health().fail("truncating " + log.directory, e);
            } catch (CorruptFileException e) {
                state = State.LOWERING;
                tryAgain(e, () -> proceed(generation, null, next));
            }
        }
    }

    private void truncateOnDisk(long generation) {
        state = State.FLUSHING;
        waitingFor = 3;
        TruncationMarker.put(log.context.disk(), log.directory);
        truncated.renameSegments(continuedSegment(), retention::remove).forEach(flushes::onRemoved);
        if (full) {
            replaceSegments();
        } else {
            truncateFiles();
        }
        log.truncationDeferred = false;
        log.segments.active().file().flush((truncation, end, failure) -> onDone(generation, failure));
        log.context.disk().flushDirectory(log.directory, failure -> onDone(generation, failure));
        beginReplay();
    }

    /** Truncates the files to the log's end. */
    private void truncateFiles() {
        while (log.segments.active().baseOffset() > log.offsets.end()) {
            retention.remove(log.segments.removeLast());
        }
        // This segment is appended to again: it is not sealed any more, and its indexes will grow.
        flushes.onRemoved(log.segments.active());
        log.segments.active().truncateTo(log.offsets.end());
        log.snapshots.deleteAbove(log.offsets.end());
    }

    /** Removes all segments, and starts an empty one at the log's end. */
    private void replaceSegments() {
        while (!log.segments.isEmpty()) {
            retention.remove(log.segments.removeLast());
        }
        log.snapshots.deleteAll();
        log.segments.add(Segment.create(log.context, log.directory, log.offsets.end(), log.config));
    }

    /**
     * Schedules a retry after hitting corruption below the new end offset. The retry can succeed once the scrubber has
     * identified the range to skip. Appends remain blocked in the meantime.
     */
    private void tryAgain(CorruptFileException corruption, Runnable again) {
        LOGGER.error("Failed to truncate log {}: {}; retrying in 1 s", log.directory, corruption.getMessage());
        log.corruption.suspect(corruption);
        obstacle = corruption;
        step = again;
        stepTimer.startIn(RETRY_NANOS);
    }

    private void beginReplay() {
        try {
            replay = new ProducerReplay(log.context, log.segments, log.producers, log.snapshots, log.offsets.end(),
                    log.offsets.compactedBelow(), log.offsets.end()).expectingRepair(true);
        } catch (DiskException e) {
            log.context.health().fail("reading " + log.directory, e);
            return;
        }
        replay();
    }

    private void scheduleReplay(long generation) {
        if (generation == log.truncations) {
            step = this::replay;
            stepTimer.startIn(0);
        }
    }

    private void replay() {
        long generation = log.truncations;
        try {
            if (!reader.tryLoad(replay::announceReads, () -> scheduleReplay(generation))) {
                return;
            }
            if (replay.advance()) {
                log.producers.onHighWatermark(log.offsets.highWatermark());
                onDone(generation, null);
            } else {
                scheduleReplay(generation);
            }
        } catch (DiskException e) {
            log.context.health().fail("reading " + log.directory, e);
        } catch (CorruptFileException e) {
            tryAgain(e, this::beginReplay);
        }
    }

    private void onDone(long generation, @Nullable DiskException failure) {
        if (log.closed) {
            // The partition was deleted meanwhile, and its directory renamed.
            return;
        }
        if (failure != null) {
            log.context.health().fail("truncating " + log.directory, failure);
            return;
        }
        if (generation != log.truncations || state != State.FLUSHING) {
            return;
        }
        Invariant.check(waitingFor > 0, "log-truncation-steps", log.partition, "a truncation step completed twice");
        if (--waitingFor == 0) {
            end();
        }
    }

    private void end() {
        long generation = log.truncations;
        try {
            if (log.lowerCleanedOffset(failure -> onDone(generation, failure))) {
                waitingFor = 1;
                return;
            }
            TruncationMarker.remove(log.context.disk(), log.directory);
        } catch (DiskException e) {
            log.context.health().fail("truncating " + log.directory, e);
            return;
        } catch (LogDirectoryOffline e) {
            // The failure listener has been notified. The truncation stays pending, which blocks all appends.
            return;
        }
        state = State.NONE;
        flushes.inventory().onTruncated();
        log.corruption.refresh();
        onTruncated.run();
    }

    void stop() {
        truncated.stop();
        stepTimer.stop();
    }
}
