package dev.seedlog.log.recovery;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.log.LogLocation;
import dev.seedlog.log.LogState;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.SegmentManifest;
import dev.seedlog.log.TurnWrites;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from its directory.
 *
 * <p>After a clean shutdown, recovery trusts all files. After a crash, it checks all segments from the recovery point
 * on. The log ends at the first damaged batch, decreasing leader epoch or lost segment. Recovery truncates the log
 * there and flushes that before anything is appended. Damage below the recovery point is no torn write, because those
 * records were flushed: the log loads with a damaged range ({@link DamageRecovery}), except for the metadata log.
 *
 * <p>Recovery deletes no valid batch, except below the log start. Valid batches after the log's end are set aside
 * ({@link DamagedTail}). If records are missing that a crash cannot take, the broker registers as one that lost data
 * ({@link MissingRecords}, {@link MissingSegments}).
 */
public final class LogRecovery {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogRecovery.class);
    private static final int SEGMENTS_IN_SLICE = 16;

    /**
     * The next step. Each leads to the one below it; CHECKING leads to REPLAYING too. LISTING, CHECKING and SALVAGING
     * may go to FORCING and back. FAILED is reached from all but READY.
     */
    public enum Stage {
        /** Reads the directory and deletes leftover files. */
        LISTING,
        /** Opens the segments and checks their indexes. */
        OPENING,
        /** Reads the segments that are not trusted. */
        CHECKING,
        /** Sets valid batches after the log's end aside, and truncates the log. */
        SALVAGING,
        /** Rebuilds the producer state. */
        REPLAYING,
        /** Flushes the changes. */
        FORCING,
        /** The log can be used. */
        READY,
        /** The log cannot be loaded: {@link #failure()}. */
        FAILED
    }

    private final LogState log;
    private final RecoveryHints hints;
    private final MissingRecords missing;
    private final MissingSegments missingSegments;
    private final DamageRecovery damage;
    private final TurnWrites turnWrites;
    private final PartitionLog.Listener listener;
    private final Runnable onForced;
    private final List<Long> baseOffsets = new ArrayList<>(1);
    private final List<DiskFile> toForce = new ArrayList<>(0);
    private final List<Segment> distrusted = new ArrayList<>(1);
    /** Distrusted segments below the recovery point: their new indexes are written beside the old ones. */
    private final List<Segment> indexedAside = new ArrayList<>(0);
    private Stage stage = Stage.LISTING;
    private Stage afterForcing = Stage.READY;
    /** The directory was flushed. Set when that begins; nothing else happens before it ends. */
    private boolean namesDurable;
    private boolean mustForce;
    private boolean cutPending;
    private boolean trustsAll;
    /** The base offset of the first segment that is not trusted. */
    private long untrustedFrom;
    private int checking;
    private long checkedEndOffset;
    private SegmentCheck check;
    private DamagedTail tail;
    /** Segments below the log start that were taken out of the log. */
    private final List<Segment> belowStart = new ArrayList<>(0);
    private ProducerReplay replay;
    private int forcing;
    private PartitionLog loaded;
    private RuntimeException failure;

    /**
     * Prepares the recovery.
     *
     * @param onForced called in the turn when {@link #advance()} can continue after {@link Stage#FORCING}
     */
    public LogRecovery(LogLocation location, LogConfig config, RecoveryHints hints, TurnWrites turnWrites,
                       PartitionLog.Listener listener, Runnable onForced) {
        this.log = new LogState(location.context(), location.partition(), location.directory(), config);
        this.hints = hints;
        this.missing = new MissingRecords(hints);
        this.missingSegments = new MissingSegments(log, missing);
        this.damage = new DamageRecovery(log, hints);
        this.turnWrites = turnWrites;
        this.listener = listener;
        this.onForced = onForced;
    }

    /**
     * Does a limited part of the work.
     *
     * @return the next stage. In FORCING, the caller waits for {@code onForced} before the next call
     */
    public Stage advance() {
        try {
            switch (stage) {
                case LISTING -> list();
                case OPENING -> open();
                case CHECKING -> check();
                case SALVAGING -> salvage();
                case REPLAYING -> replay();
                case FORCING -> finishForcing();
                default -> { }
            }
        } catch (DiskException e) {
            fail(log.context.health().fail("loading " + log.directory, e));
        } catch (CorruptFileException | LogDirectoryOffline e) {
            fail(e);
        }
        return stage;
    }

    private void fail(RuntimeException why) {
        LOGGER.error("cannot load log {}: {}", log.directory, why.getMessage());
        failure = why;
        stage = Stage.FAILED;
        log.segments.all().forEach(Segment::close);
        belowStart.forEach(Segment::close);
        if (tail != null) {
            tail.close();
        }
    }

    private void list() {
        List<DirectoryEntry> entries = log.context.disk().list(log.directory);
        LeftoverFiles.Step leftovers = LeftoverFiles.clear(log.context.disk(), log.directory, entries,
                log.context.scan(), namesDurable);
        if (leftovers == LeftoverFiles.Step.FORCE_AND_GO_ON) {
            stage = Stage.FORCING;
            afterForcing = Stage.LISTING;
            namesDurable = true;
            forcing = 2;
            log.context.disk().forceDirectory(log.directory, this::onForced);
            return;
        }
        mustForce = leftovers == LeftoverFiles.Step.CHANGED;
        if (mustForce) {
            entries = log.context.disk().list(log.directory);
        }
        for (DirectoryEntry entry : entries) {
            long offset = LogFileNames.offsetOf(entry.name());
            cutPending |= entry.name().equals(LogFileNames.CUT);
            log.incomplete |= entry.name().equals(LogFileNames.INCOMPLETE);
            if (entry.name().equals(LogFileNames.SEGMENTS)) {
                SegmentManifest.load(log).forEach(missingSegments::expect);
            }
            if (offset < 0 || entry.directory()) {
                continue;
            }
            if (LogFileNames.isFile(entry.name(), offset, LogFileNames.LOG)) {
                baseOffsets.add(offset);
            } else if (LogFileNames.isFile(entry.name(), offset, LogFileNames.SNAPSHOT)) {
                log.snapshots.add(offset);
            }
        }
        missing.foundTruncationMarker(cutPending);
        baseOffsets.sort(null);
        log.topicId = PartitionMetadata.read(log.context.disk(), log.context.probes(), log.directory);
        if (baseOffsets.isEmpty() || log.topicId.isZero()) {
            missing.foundEmptied();
        }
        deleteBelowStart();
        mustForce |= LeftoverFiles.deleteOrphanIndexes(log.context.disk(), log.directory, entries, baseOffsets);
        // If the log start is unknown, records may be served again after their epochs were removed.
        long epochsFrom = hints.startKnown() || baseOffsets.isEmpty() ? Long.MAX_VALUE : baseOffsets.get(0);
        boolean clean = hints.wasClosed(log.snapshots) & log.epochs.load(log.context, log.directory, epochsFrom);
        noteMissingBeginning();
        log.logStartOffset = hints.logStartOffset();
        untrustedFrom = Math.min(clean ? Long.MAX_VALUE : hints.firstUntrusted(baseOffsets, log),
                damage.readMarkers(entries, baseOffsets));
        trustsAll = clean && untrustedFrom == Long.MAX_VALUE;
        stage = Stage.OPENING;
    }

    /** Notes vanished first segments. If retention deleted them, the leader epochs begin at the remaining ones. */
    private void noteMissingBeginning() {
        if (baseOffsets.isEmpty() || !hints.startKnown() || baseOffsets.get(0) <= hints.logStartOffset()
                || log.epochs.beginFrom(baseOffsets.get(0))) {
            return;
        }
        LOGGER.warn("Log {} begins at offset {}; its records from offset {} on are missing", log.directory,
                baseOffsets.get(0), hints.logStartOffset());
        log.context.probes().hit("log.recovery.beginning-lost");
        log.missingFrom = hints.logStartOffset();
        missing.from(log.missingFrom);
    }

    /**
     * Deletes segments that are wholly below the log start, if a later segment reaches the log start. Otherwise
     * retention deletes them once the log is loaded.
     */
    private void deleteBelowStart() {
        long firstKept = hints.firstKept(baseOffsets, log.snapshots);
        boolean startReached = !baseOffsets.isEmpty()
                && baseOffsets.get(baseOffsets.size() - 1) >= hints.logStartOffset();
        while (startReached && baseOffsets.get(0) < firstKept) {
            Segment.open(log.context, log.directory, baseOffsets.remove(0), log.config).delete();
            mustForce = true;
        }
    }

    private void open() {
        int limit = Math.min(baseOffsets.size(), log.segments.size() + SEGMENTS_IN_SLICE);
        while (log.segments.size() < limit) {
            int number = log.segments.size();
            Segment segment = Segment.open(log.context, log.directory, baseOffsets.get(number), log.config);
            log.segments.add(segment);
            if (baseOffsets.get(number) >= untrustedFrom || log.context.faults().at("log.indexes.lost")
                    || !segment.openIndexes()) {
                distrusted.add(segment);
                if (number + 1 < baseOffsets.size() && baseOffsets.get(number + 1) <= hints.recoveryPoint()) {
                    log.context.probes().hit("log.indexes.rebuilt");
                    segment.makeIndexesAside();
                    indexedAside.add(segment);
                }
            }
        }
        if (log.segments.size() == baseOffsets.size()) {
            if (trustsAll && !baseOffsets.isEmpty() && !distrusted.contains(log.segments.active())) {
                log.logEndOffset = log.segments.active().readNextOffset();
                if (log.logEndOffset < 0) {
                    distrusted.add(log.segments.active());
                }
            }
            stage = Stage.CHECKING;
        }
    }

    private void check() {
        if (damage.advance()) {
            return;
        }
        if (check == null) {
            if (checking == distrusted.size()) {
                endChecking();
                return;
            }
            if (followsDeleted(distrusted.get(checking))) {
                deleteBefore(distrusted.get(checking));
            }
            check = checkOf(distrusted.get(checking));
        }
        if (!check.advance()) {
            return;
        }
        Segment segment = distrusted.get(checking);
        if (damage.verifyAfter(check, segment)) {
            check = null;
            return;
        }
        if (check.problem() != null) {
            beginCut(segment);
            return;
        }
        checkedEndOffset = check.endOffset();
        if (segment == log.segments.active()) {
            endChecksAt(checkedEndOffset);
            return;
        }
        check = null;
        checking++;
        segment.seal();
        if (indexedAside.contains(segment)) {
            segment.addIndexFiles(toForce);
        }
    }

    /** Whether the segments before this one were deleted, and a power cut brought some of them back. */
    private boolean followsDeleted(Segment segment) {
        return followsChecked(segment) && !log.config.compacts() && checkedEndOffset < segment.baseOffset()
                && hints.isDeletedBeforeHoleAt(segment.baseOffset(), log.snapshots, cutPending);
    }

    /** Whether the segment before this one was checked too. Trusted segments are not read. */
    private boolean followsChecked(Segment segment) {
        return checking > 0 && log.segments.before(segment) == distrusted.get(checking - 1);
    }

    private void endChecksAt(long endOffset) {
        check = null;
        log.logEndOffset = endOffset;
        checking = distrusted.size();
    }

    private void deleteBefore(Segment segment) {
        log.context.probes().hit("log.recovery.leftovers");
        missing.belowStart();
        mustForce = true;
        while (log.segments.first() != segment) {
            Segment deleted = log.segments.removeFirst();
            distrusted.remove(deleted);
            if (indexedAside.remove(deleted)) {
                List<DiskFile> indexes = new ArrayList<>();
                deleted.addIndexFiles(indexes);
                toForce.removeAll(indexes);
            }
            belowStart.add(deleted);
        }
        checking = distrusted.indexOf(segment);
    }

    private SegmentCheck checkOf(Segment segment) {
        long expected = followsChecked(segment) ? checkedEndOffset : segment.baseOffset();
        long gapsBelow = log.config.compacts() ? Long.MAX_VALUE : hints.gapsBelow();
        if (segment.baseOffset() > Math.max(expected, gapsBelow) && hints.survivesCrash(segment.baseOffset() - 1)
                && !log.isCopy() && !log.partition.isMetadata()) {
            missingSegments.expect(expected);
            expected = segment.baseOffset();
        }
        boolean epochsUncertain = segment.baseOffset() >= untrustedFrom;
        return new SegmentCheck(log, segment, expected, epochsUncertain, gapsBelow,
                hints.isSegmentLostBefore(segment.baseOffset(), expected, log.isCopy()));
    }

    /** The log ends in this segment, or before it if the segment does not continue the one before. */
    private void beginCut(Segment segment) {
        if (hints.clean() || check.endOffset() < hints.recoveryPoint()) {
            throw new CorruptFileException(segment.file().path(), "at position " + check.position() + ", offset "
                    + check.endOffset() + ": " + check.problem() + ". These records were forced to the disk, so they"
                    + " are damaged, not torn by a crash; restore the file, or delete the partition's directory and let"
                    + " it be replicated again");
        }
        int number = log.segments.floor(segment.baseOffset());
        tail = check.isMisplaced() ? new DamagedTail(log, number, null, 0)
                : new DamagedTail(log, number + 1, segment, check.position());
        stage = Stage.SALVAGING;
    }

    private void salvage() {
        if (!tail.advance()) {
            return;
        }
        long end = check.endOffset();
        missing.endAt(end, tail.setAsideBytes() > 0);
        if (waitsForDisk(tail.takeCopies())) {
            return;
        }
        cut(distrusted.get(checking));
        endChecksAt(end);
        stage = Stage.CHECKING;
    }

    /**
     * Flushes copies of batches, and records a loss of data durably, before recovery removes the evidence.
     *
     * @return false if there is nothing to wait for; else this stage continues when all is durable
     */
    private boolean waitsForDisk(List<DiskFile> copies) {
        boolean notesLoss = missing.takeNews();
        if (!missing.mark(log) && copies.isEmpty() && !notesLoss) {
            return false;
        }
        afterForcing = stage;
        stage = Stage.FORCING;
        forcing = copies.size() + (notesLoss ? 3 : 2);
        for (DiskFile copy : copies) {
            copy.force((generation, end, problem) -> {
                copy.close();
                onForced(problem);
            });
        }
        log.context.disk().forceDirectory(log.directory, this::onForced);
        if (notesLoss) {
            log.context.checkpoints().recordsLost(this::onForced);
        }
        finishForcing();
        return true;
    }

    private void cut(Segment segment) {
        tail.announce(check.endOffset(), check.problem());
        log.context.probes().hit("log.recovery.cut");
        beforeCut();
        while (log.segments.active() != segment) {
            removeLast();
        }
        if (check.isMisplaced()) {
            log.context.probes().hit("log.recovery.segment-removed");
            removeLast();
        } else {
            segment.cutAt(check.position(), check.endOffset());
            toForce.add(segment.file());
        }
    }

    private void removeLast() {
        Segment last = log.segments.removeLast();
        distrusted.remove(last);
        toForce.remove(last.file());
        tail.remove(last);
    }

    private void endChecking() {
        missingSegments.check();
        boolean below = log.logEndOffset < log.logStartOffset;
        missing.endAt(Math.max(log.logEndOffset, log.logStartOffset), false);
        if (log.segments.sizeBytes() > 0 && (below || log.topicId.isZero())) {
            missing.from(log.segments.first().baseOffset());
        }
        if (waitsForDisk(List.of())) {
            return;
        }
        belowStart.forEach(segment -> discard(segment, below || !hints.startKnown()));
        belowStart.clear();
        if (log.segments.isEmpty() || below) {
            startAnew();
        }
        log.logStartOffset = Math.max(log.logStartOffset, log.segments.first().baseOffset());
        log.highWatermark = Math.max(log.logStartOffset, Math.min(hints.highWatermark(), log.logEndOffset));
        log.compactedBelow = hints.maybeCompactedBelow(log);
        log.epochs.truncateFromEnd(log.logEndOffset);
        log.epochs.truncateFromStart(log.checkpointedStart());
        if (log.snapshots.latest(Long.MAX_VALUE) > log.logEndOffset) {
            beforeCut();
            log.snapshots.deleteBehind(log.logEndOffset);
        }
        log.snapshots.deleteStrays(log.segments);
        damage.addMarkedHoles();
        replay = log.replayProducers(distrusted);
        stage = Stage.REPLAYING;
    }

    /**
     * Removes a segment below the log start. If the log start is doubtful, because its checkpoint is lost or behind the
     * log's end, the segment is set aside, unless a truncation was pending.
     */
    private void discard(Segment segment, boolean startIsDoubtful) {
        if (startIsDoubtful && !missing.isTruncationPending() && segment.sizeBytes() > 0) {
            String ending = log.context.newStrayEnding(log.directory, "below-start");
            LOGGER.warn("Log {} seems to begin behind {}, which is set aside under a name that ends with {}",
                    log.directory, segment, ending);
            segment.setAside(ending);
        } else {
            segment.delete();
        }
    }

    /** Replaces all segments by an empty one, because no record is at or after the log start. */
    private void startAnew() {
        beforeCut();
        indexedAside.forEach(Segment::replaceIndexes);
        indexedAside.clear();
        while (!log.segments.isEmpty()) {
            discard(log.segments.removeLast(), true);
        }
        distrusted.clear();
        toForce.clear();
        log.snapshots.deleteAll();
        log.epochs.clear();
        log.segments.add(Segment.create(log.context, log.directory, log.logStartOffset, log.config));
        log.logEndOffset = log.logStartOffset;
    }

    private void replay() {
        if (!damage.advance(replay)) {
            return;
        }
        for (Segment segment : distrusted) {
            segment.onTransactionsFound();
            if (segment.transactions().file() != null && segment != log.segments.active()) {
                toForce.add(segment.transactions().file());
            }
        }
        makeLog();
        stage = Stage.FORCING;
        afterForcing = Stage.READY;
        if (cutPending) {
            // The last process may have died before it flushed a truncation: a power cut must not undo it later.
            mustForce = true;
            toForce.add(log.segments.active().file());
        }
        forcing = 1;
        if (log.logEndOffset < hints.heldUpTo()) {
            // The checkpoints must not cover records that are appended from now on.
            forcing++;
            log.context.checkpoints().checkpoint(log.partition, log.checkpointedOffsets(), this::onForced);
        }
        if (mustForce) {
            forcing++;
            log.context.disk().forceDirectory(log.directory, this::onForced);
        }
        for (DiskFile file : toForce) {
            forcing++;
            file.force((generation, end, problem) -> onForced(problem));
        }
        finishForcing();
    }

    private void onForced(DiskException problem) {
        if (stage != Stage.FORCING) {
            return;
        }
        if (problem != null) {
            fail(log.context.health().fail("forcing " + log.directory, problem));
            onForced.run();
            return;
        }
        if (--forcing == 1) {
            onForced.run();
        }
    }

    private void finishForcing() {
        if (forcing == 1) {
            if (afterForcing == Stage.READY && log.lowerCleanedOffset(this::onForced)) {
                forcing++;
                return;
            }
            stage = afterForcing;
            if (stage == Stage.READY) {
                indexedAside.forEach(Segment::replaceIndexes);
                indexedAside.clear();
                if (cutPending) {
                    TruncationMarker.remove(log.context.disk(), log.directory);
                }
                damage.removeOutdatedMarkers();
                if (loaded.recoveryPoint() == LogOffsets.NOT_KNOWN) {
                    loaded.flushes().request();
                }
            }
        }
    }

    /** Marks the log as being truncated: if this process dies too, the next one flushes the truncation. */
    private void beforeCut() {
        mustForce = true;
        if (!cutPending) {
            cutPending = true;
            TruncationMarker.put(log.context.disk(), log.directory);
        }
    }

    private void makeLog() {
        log.recoveryPoint = trustsAll ? log.logEndOffset : Math.min(hints.recoveryPoint(), log.logEndOffset);
        log.flushedEndOffset = Math.max(0, log.recoveryPoint);
        loaded = new PartitionLog(log, turnWrites, listener);
        replay.missing().forEach(loaded.flushes()::keep);
        if (!hints.clean() && hints.recoveryPoint() <= hints.logStartOffset() || log.logEndOffset == 0) {
            // A clean shutdown flushes nothing of a log that never had a record.
            loaded.flushes().onCreated();
        }
        if (trustsAll) {
            loaded.flushes().onEpochsLoaded();
            return;
        }
        // File names, contents and partition.metadata may not be durable yet.
        loaded.flushes().onLoadedAfterKill();
        for (Segment segment : distrusted) {
            if (segment != log.segments.active()) {
                loaded.flushes().onSealed(segment);
            }
        }
    }

    /** The next stage. */
    public Stage stage() {
        return stage;
    }

    /** The log, once READY. */
    public PartitionLog loaded() {
        return loaded;
    }

    /** The reason for FAILED: {@link CorruptFileException} for this log, {@link LogDirectoryOffline} for all logs. */
    public RuntimeException failure() {
        return failure;
    }
}
