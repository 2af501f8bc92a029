package dev.seedlog.log.recovery;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.log.LogLocation;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RecoveredState;
import dev.seedlog.log.TurnWrites;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.segment.Segment;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from its partition directory and restores it to a consistent state. Recovery must distinguish the normal
 * effects of a crash, such as a torn write at the tail, from corruption or loss of data that was already durable.
 *
 * <p>After a clean shutdown, the segments are trusted without a full scan. After a crash, recovery scans all segments
 * from the recovery point onward. It truncates the log at the first invalid batch, decreasing leader epoch or lost
 * segment, and flushes the truncation before anything is appended. Invalid data below the recovery point cannot be a
 * torn write, because those records were flushed. In that case a partition replica is loaded with a corrupt range
 * ({@link CorruptRangeLoader}), while the metadata log or a future log fails to load.
 *
 * <p>Recovery never deletes a valid batch unless it is below the log start offset. Valid batches beyond the truncation
 * point are quarantined ({@link CorruptTail}). If records are missing that should have survived a crash, the broker
 * reports data loss when it registers ({@link Loss}, {@link MissingSegments}).
 *
 * <p>This class is the state machine that sequences the steps and waits for their flushes; {@link LogListing} and
 * {@link SegmentRecovery} do the work. The result is handed over as a {@link RecoveredState}, so recovery never
 * accesses the internal state of a running log.
 */
public final class LogRecovery {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogRecovery.class);

    /**
     * The recovery steps. The normal sequence is LISTING, OPENING, CHECKING, REPLAYING, FLUSHING, READY. If CHECKING
     * finds an invalid tail, recovery moves to SALVAGING and then returns to CHECKING. LISTING, CHECKING and SALVAGING
     * can each pause in FLUSHING. Any state except READY can move to FAILED.
     */
    public enum State {
        /** Reads the directory and deletes leftover files. */
        LISTING,
        /** Opens the segments and checks their indexes. */
        OPENING,
        /** Reads the segments that are not trusted. */
        CHECKING,
        /** Quarantines valid batches beyond the log end, and truncates the log. */
        SALVAGING,
        /** Rebuilds the producer state. */
        REPLAYING,
        /** Flushes the changes. */
        FLUSHING,
        /** The log can be used. */
        READY,
        /** The log cannot be loaded: {@link #failure()}. */
        FAILED
    }

    private final LogLocation location;
    private final RecoveringLog log;
    private final RecoveryHints hints;
    private final MissingRecords missing;
    private final MissingSegments missingSegments;
    private final CorruptRangeLoader corruption;
    private final RecoveryChanges changes;
    private final LogListing listing;
    private final SegmentRecovery segments;
    private final TurnWrites turnWrites;
    private final PartitionLog.Listener listener;
    private final Runnable onFlushed;
    private State state = State.LISTING;
    /** The state to enter when FLUSHING completes. */
    private State afterFlushing = State.READY;
    /** Whether the directory has been flushed. Set when the flush starts, since nothing else runs until it ends. */
    private boolean namesDurable;
    @LateInit
    private ProducerReplay replay;
    /** The number of outstanding disk operations in FLUSHING. */
    private int flushing;
    @LateInit
    private PartitionLog loaded;
    private @Nullable RuntimeException failure;

    /**
     * @param onFlushed called when {@link #advance()} can continue after {@link State#FLUSHING}
     */
    public LogRecovery(LogLocation location, LogConfig config, RecoveryHints hints, TurnWrites turnWrites,
            PartitionLog.Listener listener, Runnable onFlushed) {
        this.location = location;
        this.log = new RecoveringLog(location, config);
        this.hints = hints;
        this.missing = new MissingRecords(hints);
        this.missingSegments = new MissingSegments(log, hints, missing);
        this.corruption = new CorruptRangeLoader(log, hints);
        this.changes = new RecoveryChanges(log);
        this.listing = new LogListing(log, hints, missing, missingSegments, corruption, changes);
        this.segments = new SegmentRecovery(log, hints, listing, missing, missingSegments, corruption, changes);
        this.turnWrites = turnWrites;
        this.listener = listener;
        this.onFlushed = onFlushed;
    }

    /**
     * Performs a bounded amount of recovery work.
     *
     * @return the next state. In FLUSHING, the caller waits for {@code onFlushed} before the next call
     */
    public State advance() {
        try {
            switch (state) {
                case LISTING -> list();
                case OPENING -> open();
                case CHECKING -> check();
                case SALVAGING -> salvage();
                case REPLAYING -> replay();
                case FLUSHING -> finishFlushing();
                default -> {
                }
            }
        } catch (DiskException e) {
            fail(log.context.health().fail("loading " + log.directory, e));
        } catch (CorruptFileException | LogDirectoryOffline e) {
            fail(e);
        }
        return state;
    }

    private void fail(RuntimeException why) {
        log.context.probes().report(LOGGER,
                new RecoveryEvent.RecoveryFailed(log.partition, log.directory, why.getMessage()));
        failure = why;
        state = State.FAILED;
        segments.close();
    }

    private void list() {
        List<DirectoryEntry> entries = log.context.disk().list(log.directory);
        LeftoverFiles.Step leftovers = LeftoverFiles.clear(log.context.disk(), log.directory, entries,
                log.context.scan(), namesDurable);
        if (leftovers == LeftoverFiles.Step.FLUSH_AND_CONTINUE) {
            state = State.FLUSHING;
            afterFlushing = State.LISTING;
            namesDurable = true;
            flushing = 1;
            log.context.disk().flushDirectory(log.directory, this::onFlushed);
            return;
        }
        if (leftovers == LeftoverFiles.Step.CHANGED) {
            changes.onDirectoryChanged();
            entries = log.context.disk().list(log.directory);
        }
        listing.read(entries);
        state = State.OPENING;
    }

    private void open() {
        if (segments.open()) {
            state = State.CHECKING;
        }
    }

    private void check() {
        switch (segments.check()) {
            case CORRUPT_TAIL -> state = State.SALVAGING;
            case DONE -> endChecking();
            case MORE -> {
            }
        }
    }

    private void salvage() {
        CorruptTail tail = segments.tail();
        if (!tail.advance()) {
            return;
        }
        missing.found(tail.hasValidBatch() ? Loss.Finding.MISSING : Loss.Finding.END, tail.endOffset());
        if (waitsForDisk(tail.takeCopies(), log.isReplicated && log.corruption.markEndUnverified())) {
            return;
        }
        segments.truncateTail();
        state = State.CHECKING;
    }

    /**
     * Flushes the quarantine copies and durably records any data loss, before recovery removes the evidence.
     *
     * @param hasNewMarker whether the caller has created a marker file
     * @return false if there is nothing to wait for; otherwise the current state resumes once everything is durable
     */
    private boolean waitsForDisk(List<DiskFile> copies, boolean hasNewMarker) {
        boolean notesLoss = missing.takeUnreportedLoss();
        if (!missing.mark(log) && copies.isEmpty() && !notesLoss && !hasNewMarker) {
            return false;
        }
        afterFlushing = state;
        state = State.FLUSHING;
        flushing = copies.size();
        for (DiskFile copy : copies) {
            copy.flush((generation, end, problem) -> {
                copy.close();
                onFlushed(problem);
            });
        }
        flushing++;
        log.context.disk().flushDirectory(log.directory, this::onFlushed);
        if (notesLoss) {
            flushing++;
            log.context.checkpoints().recordsLost(this::onFlushed);
        }
        finishFlushing();
        return true;
    }

    private void endChecking() {
        missingSegments.check();
        boolean below = log.logEndOffset < log.logStartOffset;
        missing.found(Loss.Finding.END, Math.max(log.logEndOffset, log.logStartOffset));
        if (log.segments.sizeBytes() > 0 && (below || log.topicId.isZero())) {
            missing.found(Loss.Finding.MISSING, log.segments.first().baseOffset());
        }
        if (waitsForDisk(List.of(), false)) {
            return;
        }
        segments.discardBelowStart(below || !hints.startKnown());
        if (log.segments.isEmpty() || below) {
            segments.replaceAllByEmpty();
        }
        log.logStartOffset = Math.max(log.logStartOffset, missingSegments.startOffset());
        if (!hints.startKnown() && log.inventory != null) {
            log.logStartOffset = Math.max(log.logStartOffset, Math.min(log.inventory.startOffset(), log.logEndOffset));
        }
        log.highWatermark = Math.max(log.logStartOffset, Math.min(hints.highWatermark(), log.logEndOffset));
        log.compactedBelow = hints.maybeCompactedBelow(log);
        log.epochs.truncateFromEnd(log.logEndOffset);
        log.epochs.startAt(log.logStartOffset, epochBeforeStart());
        if (log.snapshots.latest(Long.MAX_VALUE) > log.logEndOffset) {
            changes.beforeTruncation();
            log.snapshots.deleteAbove(log.logEndOffset);
        }
        log.snapshots.deleteStrays(log.segments, missingSegments.startOffset());
        corruption.addMarkedHoles();
        // Kafka's checkpoints may belong to an earlier log with the same name.
        if (!log.isReplicated && log.kind.isRepairable() && !hints.lastRun().wasKafka()) {
            acceptLostEnd();
        }
        if (log.inventory != null && log.inventory.lostFrom() >= 0) {
            log.corruption.onBeginningLost(log.inventory.lostFrom(), log.inventory.startOffset());
        }
        segments.rollAfterCorruptEnd();
        replay = beginReplay(segments.checked());
        state = State.REPLAYING;
    }

    /**
     * Returns the leader epoch of the record before the log start offset, or -1. The leader epoch checkpoint applies
     * only if that record's segment still exists, because the checkpoint may describe a log that has been replaced.
     */
    private int epochBeforeStart() {
        if (log.segments.first().baseOffset() < log.logStartOffset && log.epochs.epochOf(log.logStartOffset - 1) >= 0) {
            return log.epochs.epochOf(log.logStartOffset - 1);
        }
        boolean isListed = log.inventory != null && log.inventory.startOffset() == log.logStartOffset;
        boolean hasLostEpochs = log.epochs.earliest() == null && log.logEndOffset > log.logStartOffset;
        return isListed && !hasLostEpochs ? requireNonNull(log.inventory).epochBeforeStart() : -1;
    }

    /**
     * Reports records that the only replica has lost from its end. Their offsets are not reused if they were flushed,
     * because consumers that have read the lost records would skip the new records.
     */
    private void acceptLostEnd() {
        if (log.logEndOffset < hints.heldUpTo() && !missing.isTruncationPending()) {
            String remains = segments.hasQuarantinedBatch()
                    ? ". Valid batches from this range are quarantined in " + log.directory
                    : "";
            log.corruption.onRecordsLost("offsets " + log.logEndOffset + " to " + (hints.heldUpTo() - 1)
                    + " are missing from the end of the log" + remains);
        }
        long usedBelow = Math.max(hints.recoveryPoint(), log.inventory == null ? 0 : log.inventory.usedBelow());
        if (log.logEndOffset < usedBelow && log.config.tiering().isEnabled()) {
            // The object store may still have some of these records, so the leader decides which offsets to skip.
            log.corruption.setUsedBelow(usedBelow);
        } else if (log.logEndOffset < usedBelow) {
            segments.skipTo(usedBelow);
        }
    }

    /** Starts to rebuild the producer state, from the newest snapshot before the checked segments. */
    private ProducerReplay beginReplay(List<Segment> checked) {
        long snapshotLimit = checked.isEmpty() ? log.logEndOffset : checked.get(0).baseOffset();
        ProducerReplay begun = new ProducerReplay(log.context, log.segments, log.contents.producers(), log.snapshots,
                snapshotLimit, log.compactedBelow, log.logEndOffset).expectingRepair(log.isReplicated)
                .omittingExpired(log.config.producerIdExpirationMs());
        if (!checked.isEmpty() && log.logEndOffset > 0) {
            log.context.probes().report(LOGGER, new RecoveryEvent.Recovered(log.partition, log.logStartOffset,
                    log.logEndOffset, checked.get(0).baseOffset(), begun.startOffset()));
        }
        return begun;
    }

    private void replay() {
        if (!corruption.advance(replay)) {
            return;
        }
        segments.onProducersReplayed();
        missingSegments.addHoleAtStart();
        if (corruption.hasMarkers()) {
            log.epochsChecksum = LeaderEpochCache.checksum(log.epochs.local().entries());
        }
        loaded = PartitionLog.open(location, result(), log.config, turnWrites, listener);
        state = State.FLUSHING;
        afterFlushing = State.READY;
        if (changes.isTruncationMarked()) {
            // The previous process may have crashed before flushing a truncation. A power failure must not undo it.
            changes.onDirectoryChanged();
            changes.add(log.segments.active().file());
        }
        flushing = 0;
        if (log.logEndOffset < hints.heldUpTo()) {
            flushing++;
            lowerCheckpoints();
        }
        if (corruption.hasMarkers()) {
            // Restored batches may have corrected the epochs. Persist them now, because the batches are not rescanned
            // once the markers are removed.
            flushing++;
            log.epochs.store(log.context, log.directory, this::onFlushed);
        }
        if ((changes.isTruncationMarked() || corruption.hasMarkers()) && log.inventory != null) {
            // Update the inventory, so that it does not describe truncated segments or outdated leader epochs.
            flushing++;
            loaded.updateInventory(this::onFlushed);
        }
        if (changes.isDirectoryChanged()) {
            flushing++;
            log.context.disk().flushDirectory(log.directory, this::onFlushed);
        }
        for (DiskFile file : changes.files()) {
            flushing++;
            file.flush((generation, end, problem) -> onFlushed(problem));
        }
        finishFlushing();
    }

    /**
     * Checkpoints the new log end, so that stale offsets do not apply to records appended later. If the offsets up to
     * the old recovery point have not been skipped yet, the inventory must remember them first.
     */
    private void lowerCheckpoints() {
        DiskDone checkpoint = problem -> {
            if (problem == null) {
                log.context.checkpoints().checkpoint(log.partition, loaded.checkpointedOffsets(), this::onFlushed);
            } else {
                onFlushed(problem);
            }
        };
        if (log.corruption.usedBelow() > 0) {
            loaded.updateInventory(checkpoint);
        } else {
            checkpoint.onDone(null);
        }
    }

    private RecoveredState result() {
        long recoveryPoint = listing.trustsAll() ? log.logEndOffset : Math.min(hints.recoveryPoint(), log.logEndOffset);
        // A clean shutdown does not flush a log that has never had a record.
        boolean wasNeverFlushed = !hints.clean() && hints.recoveryPoint() <= hints.logStartOffset();
        boolean mayBeNew = wasNeverFlushed || log.logEndOffset == 0;
        List<Segment> sealed = segments.checked().stream().filter(segment -> segment != log.segments.active()).toList();
        return log.toState(recoveryPoint,
                new RecoveredState.Unflushed(mayBeNew, !listing.trustsAll(), sealed, replay.missing()));
    }

    private void onFlushed(@Nullable DiskException problem) {
        if (state != State.FLUSHING) {
            return;
        }
        if (problem != null) {
            fail(log.context.health().fail("flushing " + log.directory, problem));
            onFlushed.run();
            return;
        }
        if (--flushing == 0) {
            onFlushed.run();
        }
    }

    private void finishFlushing() {
        if (flushing == 0) {
            if (afterFlushing == State.READY && loaded.lowerCleanedOffset(this::onFlushed)) {
                flushing++;
                return;
            }
            state = afterFlushing;
            if (state == State.READY) {
                segments.replaceIndexes();
                if (changes.isTruncationMarked()) {
                    TruncationMarker.remove(log.context.disk(), log.directory);
                }
                corruption.removeOutdatedMarkers();
                loaded.flushes().onRecoveryFlushed();
                if (loaded.recoveryPoint() == LogOffsets.NOT_KNOWN || hasUnlistedCompactedSegment()) {
                    loaded.requestFlush();
                }
            }
        }
    }

    /** Whether a segment swap was interrupted, and left inventory entries missing that a flush will restore. */
    private boolean hasUnlistedCompactedSegment() {
        return log.inventory != null && log.segments.all().stream().anyMatch(segment -> segment != log.segments.active()
                && segment.baseOffset() < log.gapsBelow && log.summaryOf(segment) == null);
    }

    /** The next state. */
    public State state() {
        return state;
    }

    /** The log, once READY. */
    public PartitionLog loaded() {
        return loaded;
    }

    /**
     * Why recovery FAILED: {@link CorruptFileException} if only this log is affected, or {@link LogDirectoryOffline} if
     * the entire log directory is affected.
     */
    public @Nullable RuntimeException failure() {
        return failure;
    }

    /**
     * Sets whether the partition has other replicas. If not, an unreadable tail fails recovery instead of being
     * truncated.
     */
    public void setReplicated(boolean isReplicated) {
        log.isReplicated = isReplicated;
    }
}
