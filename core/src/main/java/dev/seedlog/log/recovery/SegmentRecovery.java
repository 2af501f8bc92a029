package dev.seedlog.log.recovery;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the log end offset during recovery. Opens the log's segments, scans the segments that cannot be trusted,
 * and removes the segments that lie below the log start offset or beyond the end of the valid data.
 */
final class SegmentRecovery {

    private static final Logger LOGGER = LoggerFactory.getLogger(SegmentRecovery.class);
    private static final int SEGMENTS_IN_SLICE = 16;

    /** The result of one call to {@link SegmentRecovery#check()}. */
    enum Step {
        /** The checks continue. */
        MORE,
        /** The valid data ends before the end of the files, so the tail must be truncated. */
        CORRUPT_TAIL,
        /** The log end is known. */
        DONE
    }

    private final RecoveringLog log;
    private final RecoveryHints hints;
    private final LogListing listing;
    private final MissingRecords missing;
    private final MissingSegments missingSegments;
    private final CorruptRangeLoader corruption;
    private final RecoveryChanges changes;
    private final List<Segment> distrusted = new ArrayList<>(1);
    /** Untrusted segments below the recovery point, whose indexes are rebuilt under temporary names. */
    private final List<Segment> temporarilyIndexed = new ArrayList<>(0);
    /** Segments below the log start that were taken out of the log. */
    private final List<Segment> belowStart = new ArrayList<>(0);
    private int checking;
    private long checkedEndOffset;
    private @Nullable SegmentCheck check;
    private @Nullable CorruptTail tail;
    /** The segment in which the {@link #tail} begins. */
    @LateInit
    private Segment firstCut;

    SegmentRecovery(RecoveringLog log, RecoveryHints hints, LogListing listing, MissingRecords missing,
            MissingSegments missingSegments, CorruptRangeLoader corruption, RecoveryChanges changes) {
        this.log = log;
        this.hints = hints;
        this.listing = listing;
        this.missing = missing;
        this.missingSegments = missingSegments;
        this.corruption = corruption;
        this.changes = changes;
    }

    /** Opens the next few segments and checks their indexes. Returns true once all segments are open. */
    boolean open() {
        List<Long> baseOffsets = listing.baseOffsets();
        int limit = Math.min(baseOffsets.size(), log.segments.size() + SEGMENTS_IN_SLICE);
        while (log.segments.size() < limit) {
            int number = log.segments.size();
            Segment segment = Segment.open(log.context, log.directory, baseOffsets.get(number), log.config);
            log.segments.add(segment);
            boolean isTrusted = baseOffsets.get(number) < listing.untrustedFrom() && !wasBeingReplaced(number)
                    && !log.context.faults().at("log.indexes.lost") && segment.openIndexes(log.summaryOf(segment));
            if (!isTrusted) {
                distrusted.add(segment);
                if (number + 1 < baseOffsets.size() && baseOffsets.get(number + 1) <= hints.recoveryPoint()) {
                    log.context.probes().hit("log.indexes.rebuilt");
                    segment.use(segment.newTemporaryIndexes(log.config));
                    temporarilyIndexed.add(segment);
                }
            }
            if (!isTrusted || (log.inventory != null && !segment.indexes().isChecked())) {
                missingSegments.onUnconfirmed(segment);
            }
        }
        if (log.segments.size() != baseOffsets.size()) {
            return false;
        }
        if (listing.trustsAll() && !baseOffsets.isEmpty() && !distrusted.contains(log.segments.active())) {
            readEndOffset();
        }
        return true;
    }

    /**
     * Whether a segment swap had removed the segment's summary from the inventory. Nothing would then reveal a corrupt
     * transaction index, which exposes aborted records and makes compaction keep them.
     */
    private boolean wasBeingReplaced(int number) {
        List<Long> baseOffsets = listing.baseOffsets();
        Inventory inventory = log.inventory;
        if (inventory == null || number + 1 == baseOffsets.size()) {
            return false;
        }
        long baseOffset = baseOffsets.get(number);
        boolean isDeleted = baseOffsets.get(number + 1) <= Math.max(inventory.startOffset(), hints.logStartOffset());
        return !isDeleted && baseOffset < inventory.gapsBelow() && inventory.summaryOf(baseOffset) == null;
    }

    /** Reads the log end offset after a clean shutdown. No CRC is verified, so the offset must match the checkpoint. */
    private void readEndOffset() {
        Segment active = log.segments.active();
        long maxTimestampMs = active.maxTimestampMs();
        long endOffset = active.readNextOffset();
        // Without the checkpoints, the clean shutdown's producer snapshot shows the log end offset.
        long expectedOffset =
                hints.wereCheckpointsRead() ? hints.recoveryPoint() : log.snapshots.latest(Long.MAX_VALUE);
        if (endOffset < active.baseOffset() || endOffset != expectedOffset
                || (active.indexes().isChecked() && active.maxTimestampMs() != maxTimestampMs)) {
            distrusted.add(active);
        } else {
            log.logEndOffset = endOffset;
        }
    }

    /** Performs the next step of scanning the untrusted segments. */
    Step check() {
        if (corruption.advance()) {
            return Step.MORE;
        }
        if (check == null) {
            if (checking == distrusted.size()) {
                return beginCutOfCorruptEnd() ? Step.CORRUPT_TAIL : Step.DONE;
            }
            if (followsDeleted(distrusted.get(checking))) {
                deleteBefore(distrusted.get(checking));
            }
            check = checkOf(distrusted.get(checking));
        }
        if (!check.advance()) {
            return Step.MORE;
        }
        Segment segment = distrusted.get(checking);
        if (corruption.verifyAfter(check, segment)) {
            check = null;
            return Step.MORE;
        }
        if (check.problem() != null) {
            beginTruncation(segment);
            return Step.CORRUPT_TAIL;
        }
        checkedEndOffset = check.endOffset();
        if (segment == log.segments.active()) {
            endChecksAt(checkedEndOffset);
            return Step.MORE;
        }
        check = null;
        checking++;
        segment.seal();
        if (temporarilyIndexed.contains(segment)) {
            changes.addIndexes(segment);
        }
        return Step.MORE;
    }

    /** Whether the preceding segments had been deleted and only reappeared because of a power failure. */
    private boolean followsDeleted(Segment segment) {
        return followsChecked(segment) && !log.config.compacts() && checkedEndOffset < segment.baseOffset()
                && !corruption.isMarkedAsHole(checkedEndOffset) && wasDeletedBelow(segment.baseOffset());
    }

    /**
     * Whether a deletion explains the gap before a segment. Without the log start offset checkpoint, the inventory
     * decides, because retention writes the new offset there first. A power failure cannot lose flushed records.
     */
    private boolean wasDeletedBelow(long baseOffset) {
        if (baseOffset <= hints.logStartOffset()) {
            return true;
        }
        if (hints.startKnown() || baseOffset <= Math.max(hints.gapsBelow(), missingSegments.gapsBelow())
                || !wasFlushedBelow(baseOffset)) {
            return false;
        }
        return (log.inventory == null || log.inventory.segments().isEmpty()) ? listing.mayAssumeDeletion()
                : baseOffset <= log.inventory.startOffset();
    }

    /**
     * Whether all records below an offset were flushed. If the checkpoints are lost, the producer snapshots and the
     * inventory show this, because both are written after the records. They may be stale after an interrupted
     * truncation. They are also ignored if the checkpoints are readable, because Kafka may write a snapshot early.
     */
    private boolean wasFlushedBelow(long offset) {
        long listed = log.inventory == null ? 0 : log.inventory.lastBaseOffset();
        if (offset <= hints.recoveryPoint()) {
            return true;
        }
        return !hints.wereCheckpointsRead() && !changes.isTruncationMarked()
                && offset <= Math.max(listed, log.snapshots.latest(Long.MAX_VALUE));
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
        // Deleted segments have reappeared after a power failure.
        log.context.probes().hit("log.recovery.leftovers");
        missing.found(Loss.Finding.BELOW_START);
        changes.onDirectoryChanged();
        while (log.segments.first() != segment) {
            Segment deleted = log.segments.removeFirst();
            distrusted.remove(deleted);
            if (temporarilyIndexed.remove(deleted)) {
                changes.removeIndexes(deleted);
            }
            belowStart.add(deleted);
        }
        checking = distrusted.indexOf(segment);
    }

    private SegmentCheck checkOf(Segment segment) {
        long expected = followsChecked(segment) ? checkedEndOffset : segment.baseOffset();
        long gapsBelow = missingSegments.gapsBelow();
        long startOffset = missingSegments.startOffset();
        // A truncation lowers the recovery point before it removes any segment.
        boolean wasBeingEmptied = missing.isTruncationPending() && hints.recoveryPoint() <= startOffset;
        if (segment == log.segments.first() && startOffset < expected
                && (wasBeingEmptied || !survivesCrash(startOffset))) {
            // A crash lost the first segment or interrupted a full truncation. The log ends at its start offset.
            return new SegmentCheck(log, segment, startOffset, /* epochsUncertain= */ false, gapsBelow,
                    /* followsLost= */ true);
        }
        boolean mustHaveSurvived =
                hints.survivesCrash(segment.baseOffset() - 1) || wasFlushedBelow(segment.baseOffset());
        if (segment.baseOffset() > Math.max(expected, gapsBelow) && mustHaveSurvived && log.kind.isRepairable()) {
            // A crash cannot explain this gap, so treat it as missing records and keep the segments after it.
            expected = segment.baseOffset();
        }
        boolean epochsUncertain = segment.baseOffset() >= listing.untrustedFrom();
        return new SegmentCheck(log, segment, expected, epochsUncertain, gapsBelow,
                hints.isSegmentLostBefore(segment.baseOffset(), expected, log.kind == LogKind.COPY));
    }

    /**
     * Whether a record must have survived the crash. If the recovery point is lost, the inventory still shows what was
     * flushed.
     */
    private boolean survivesCrash(long offset) {
        if (hints.survivesCrash(offset) || wasFlushedBelow(offset + 1)) {
            return true;
        }
        return log.inventory != null && offset < log.inventory.lastBaseOffset();
    }

    /** Prepares to truncate the log within this segment, or before it if its base offset is out of sequence. */
    private void beginTruncation(Segment segment) {
        if (hints.clean() || requireCheck().endOffset() < hints.recoveryPoint()) {
            throw new CorruptFileException(segment.file().path(), "at position " + requireCheck().position() + ","
                    + " offset " + requireCheck().endOffset() + ": " + requireCheck().problem() + ". These records were"
                    + " flushed to the disk, so they are corrupt, not torn by a crash; restore the file, or, if another"
                    + " replica is in sync, move the partition's directory out of the log directory and let it be"
                    + " replicated again");
        }
        checkUnreadableEnd(segment);
        if (log.isReplicated && requireCheck().hasWrongBytes() && !hints.mayCrashLeaveWrongBytes()) {
            missing.found(Loss.Finding.CORRUPT_END);
        }
        int number = log.segments.floor(segment.baseOffset());
        long endOffset = requireCheck().endOffset();
        String problem = requireNonNull(requireCheck().problem());
        long recoveryPoint = hints.recoveryPoint();
        tail = requireCheck().isMisplaced() ? new CorruptTail(log, number, null, 0, endOffset, problem, recoveryPoint)
                : new CorruptTail(log, number + 1, segment, requireCheck().position(), endOffset, problem,
                        recoveryPoint);
        firstCut = segment;
    }

    /**
     * Prepares to cut a corrupt range that no valid batch follows. After a crash, nothing shows how many records such
     * a range hides, and a replica cannot compare its log with the leader's log without its last leader epoch. Only the
     * sole copy of a log that was closed cleanly keeps the range, because its end is known.
     *
     * @return false if the log does not end in corrupt bytes, or keeps them
     */
    private boolean beginCutOfCorruptEnd() {
        int number = log.segments.size() - 1;
        while (number >= 0 && log.segments.get(number).sizeBytes() == 0) {
            number--;
        }
        if (number < 0 || (hints.clean() && !log.isReplicated)) {
            return false;
        }
        Segment segment = log.segments.get(number);
        CorruptRange range = segment.corruption().ranges().stream()
                .filter(each -> !each.isHole() && each.endPosition() == segment.sizeBytes()).findFirst().orElse(null);
        if (range == null) {
            return false;
        }
        if (!hints.clean()) {
            checkUnreadableEnd(segment);
        }
        missing.foundCorruptEnd(range.startOffset(), log.isReplicated);
        tail = new CorruptTail(log, number + 1, segment, range.startPosition(), range.startOffset(), range.problem(),
                hints.recoveryPoint());
        firstCut = segment;
        return true;
    }

    /** Handles bad sectors in the tail. A crash cannot cause them, so they may hide acknowledged records. */
    private void checkUnreadableEnd(Segment segment) {
        if (log.context.badSectors().wereFoundIn(segment.file().path())) {
            if (!log.isReplicated) {
                throw new CorruptFileException(segment.file().path(), "it has unreadable sectors, and may be the only"
                        + " copy; see specs/guides/repair.md, \"Repair a corrupt log\"");
            }
            missing.found(Loss.Finding.VANISHED);
        }
    }

    /** The data beyond the recovered log end. Available once {@link #check} has returned {@link Step#CORRUPT_TAIL}. */
    CorruptTail tail() {
        return requireTail();
    }

    /** Whether valid batches were quarantined with the {@link #tail}. */
    boolean hasQuarantinedBatch() {
        return tail != null && tail.hasValidBatch();
    }

    /** Truncates the log at the {@link #tail}, whose copies must be durable. This ends the checks. */
    void truncateTail() {
        truncateInSegment(requireTail());
        endChecksAt(requireTail().endOffset());
    }

    private void truncateInSegment(CorruptTail cut) {
        cut.announce();
        log.context.probes().hit("log.recovery.cut");
        changes.beforeTruncation();
        while (log.segments.active() != firstCut) {
            removeLast();
        }
        if (cut.shared() == null) {
            log.context.probes().hit("log.recovery.segment-removed");
            removeLast();
        } else {
            firstCut.truncateAtPosition(cut.sharedPosition(), cut.endOffset());
            changes.add(firstCut.file());
        }
    }

    /**
     * Extends the log to {@code endOffset} after it has lost its last records. The last offset gets an empty batch,
     * which moves idle consumers and new followers past the missing offsets.
     */
    void skipTo(long endOffset) {
        long lastOffset = endOffset - 1;
        if (log.logEndOffset < lastOffset) {
            roll(lastOffset);
            log.corruption.addMissing(log.logEndOffset, lastOffset, "the log ended before its recovery point");
        }
        // The batch is below the recovery point, so the next recovery compares its epoch with the checkpoint.
        int leaderEpoch = Math.max(Math.max(0, log.epochs.latestEpoch()), log.checkpointedEpochs.epochOf(lastOffset));
        BufferSlice empty = MutableRecordBatch.empty(lastOffset, leaderEpoch);
        Segment active = log.segments.active();
        int position = active.sizeBytes();
        active.write(new BufferSlice[] {empty}, 1, empty.lengthBytes());
        active.noteBatch(new RecordBatch().wrap(empty.buffer(), 0), position, log.config.indexIntervalBytes());
        log.epochs.found(leaderEpoch, lastOffset, lastOffset);
        changes.add(active.file());
        log.logEndOffset = endOffset;
    }

    /**
     * Starts a new segment if the log keeps corrupt bytes at its end. The length field of a cut batch would otherwise
     * cover the batches that are appended next, and hide them after a restart.
     */
    void rollAfterCorruptEnd() {
        Segment active = log.segments.active();
        boolean endsInCorruptBytes = active.corruption().ranges().stream()
                .anyMatch(range -> !range.isHole() && range.endPosition() == active.sizeBytes());
        if (endsInCorruptBytes && log.logEndOffset > active.baseOffset()) {
            roll(log.logEndOffset);
        }
    }

    private void roll(long baseOffset) {
        Segment last = log.segments.active();
        last.seal();
        changes.addIndexes(last);
        log.segments.add(Segment.create(log.context, log.directory, baseOffset, log.config));
        distrusted.add(log.segments.active());
        changes.onDirectoryChanged();
    }

    private void removeLast() {
        Segment last = log.segments.removeLast();
        distrusted.remove(last);
        changes.remove(last.file());
        if (temporarilyIndexed.remove(last)) {
            changes.removeIndexes(last);
        }
        requireTail().remove(last);
    }

    /** Removes the segments that the checks have found below the log start. */
    void discardBelowStart(boolean startIsDoubtful) {
        belowStart.forEach(segment -> discard(segment, startIsDoubtful));
        belowStart.clear();
    }

    /**
     * Removes a segment below the log start offset. If that offset is unreliable, because its checkpoint is lost or it
     * lies beyond the log end offset, the segment is quarantined rather than deleted, unless a truncation was pending.
     */
    private void discard(Segment segment, boolean startIsDoubtful) {
        if (startIsDoubtful && !missing.isTruncationPending() && segment.sizeBytes() > 0) {
            String ending = log.context.newStrayEnding(log.directory, "below-start");
            log.context.probes().report(LOGGER,
                    new RecoveryEvent.QuarantinedSegment(log.partition, log.directory, segment.toString(), ending));
            segment.quarantine(ending);
        } else {
            segment.delete();
        }
    }

    /** Replaces all segments with an empty segment, because no record is at or above the log start offset. */
    void replaceAllByEmpty() {
        changes.beforeTruncation();
        replaceIndexes();
        while (!log.segments.isEmpty()) {
            discard(log.segments.removeLast(), true);
        }
        distrusted.clear();
        changes.removeAllFiles();
        log.snapshots.deleteAll();
        log.epochs.clear();
        log.segments.add(Segment.create(log.context, log.directory, log.logStartOffset, log.config));
        log.logEndOffset = log.logStartOffset;
    }

    /** The segments that were read, in order; empty if all were trusted. */
    List<Segment> checked() {
        return distrusted;
    }

    /** Called after producer state replay has rebuilt the transaction indexes of the scanned segments. */
    void onProducersReplayed() {
        for (Segment segment : distrusted) {
            segment.onTransactionsFound();
            DiskFile index = segment.indexes().transactions().file();
            if (index != null && segment != log.segments.active()) {
                changes.add(index);
            }
        }
    }

    /** Renames the rebuilt indexes over the old indexes. */
    void replaceIndexes() {
        temporarilyIndexed.forEach(segment -> segment.indexes().replaceOld());
        temporarilyIndexed.clear();
    }

    /** Closes all files, because the recovery has failed. */
    void close() {
        log.segments.all().forEach(Segment::close);
        belowStart.forEach(Segment::close);
        if (tail != null) {
            tail.close();
        }
    }

    /** The current segment's check. Call only after the check has started. */
    private SegmentCheck requireCheck() {
        return requireNonNull(check);
    }

    /** The invalid tail. Call only after it has been found. */
    private CorruptTail requireTail() {
        return requireNonNull(tail);
    }
}
