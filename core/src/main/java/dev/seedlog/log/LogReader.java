package dev.seedlog.log;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.integrity.BatchSequence;
import dev.seedlog.log.io.BatchScan;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds batches in a log by offset and by timestamp. */
public final class LogReader {

    /** Identifies who a read is for. All reads fail at an unexpected offset gap. */
    public enum Purpose {
        /** An internal read by this node. */
        PLAIN,
        /** A consumer fetch, which skips leading empty batches, and waits until cold batches are verified. */
        CONSUMER,
        /**
         * A follower fetch, which needs extra validation because the follower persists the data. The result is limited
         * to a single leader epoch, and the first batch is validated against the log. The follower can then validate
         * the offset and epoch of each remaining batch against the preceding batch.
         */
        FOLLOWER
    }

    private final LogState log;
    private final RecentAppends recentAppends;
    private final PageCacheTracker coldReads;
    private final MissingMarkers missingMarkers;
    private final SnapshotPrefetch snapshots;

    LogReader(LogState log, RecentAppends recentAppends, Runnable onPrefetched) {
        this.log = log;
        this.recentAppends = recentAppends;
        this.snapshots = new SnapshotPrefetch(log, onPrefetched);
        this.missingMarkers = new MissingMarkers(log, snapshots);
        this.coldReads = new PageCacheTracker(log, recentAppends, onPrefetched);
    }

    LogRead read(long offset, int maxBytes, boolean minOneBatch, long upperBound) {
        return read(offset, maxBytes, minOneBatch, upperBound, false, Purpose.PLAIN);
    }

    /** Like {@link #read}, but both the offset lookup and the read use only data expected to be in the page cache. */
    public LogRead readWarm(long offset, int maxBytes, boolean minOneBatch, long upperBound, Purpose purpose) {
        if (offset < log.offsets.start() || offset >= Math.min(upperBound, log.offsets.end())) {
            return read(offset, maxBytes, minOneBatch, upperBound);
        }
        try {
            return withoutBlocking(() -> read(offset, maxBytes, minOneBatch, upperBound, true, purpose));
        } catch (NotLoadedException e) {
            return LogRead.COLD;
        }
    }

    /** See {@link LogLookup#withoutBlocking}. */
    <T> T withoutBlocking(Supplier<T> lookup) {
        return coldReads.withoutBlocking(lookup);
    }

    PageCacheTracker coldReads() {
        return coldReads;
    }

    /** See {@link SnapshotPrefetch#require}. */
    public void requireStartSnapshot() {
        snapshots.require(log.offsets.start());
    }

    /** See {@link PageCacheTracker#tryLoad}. */
    public boolean tryLoad(Runnable lookup, Runnable retry) {
        return coldReads.tryLoad(lookup, retry);
    }

    /** See {@link PageCacheTracker#readAhead}. */
    public int readAhead(int segmentNumber, int position) {
        return coldReads.readAhead(segmentNumber, position);
    }

    private LogRead read(long offset, int maxBytes, boolean minOneBatch, long upperBound, boolean onlyCached,
            Purpose purpose) {
        if (offset < log.offsets.start() || offset > log.offsets.end()) {
            return LogRead.OUT_OF_RANGE;
        }
        long bound = Math.min(upperBound, log.offsets.end());
        if (offset >= bound) {
            return LogRead.NOTHING;
        }
        int first = log.segments.floor(offset);
        int number = purpose == Purpose.CONSUMER ? locateRecords(offset, bound) : locate(offset);
        checkNothingSkipped(offset, number, bound);
        if (number == log.segments.size()) {
            return LogRead.NOTHING;
        }
        BatchScan scan = log.context.scan();
        if (purpose == Purpose.FOLLOWER) {
            if (offset < log.offsets.gapsBelow() && !areOffsetsVerified(first, number)) {
                return LogRead.COLD;
            }
            checkFirstBatch(offset, number);
            bound = Math.min(bound, log.epochs().nextStartAfter(scan.batch().lastOffset()));
        }
        int position = (int) scan.position();
        int firstBytes = (int) (scan.nextPosition() - position);
        if (scan.batch().baseOffset() >= bound) {
            return LogRead.NOTHING;
        }
        log.context.pageCache().beforeRead(log.segments.get(number).file(), position, firstBytes);
        int limitBytes = onlyCached ? Math.min(maxBytes, readyBytes(number, position, firstBytes, purpose)) : maxBytes;
        if (limitBytes < firstBytes && !minOneBatch) {
            // The Kafka consumer fails if a response contains only a partial batch.
            return LogRead.TOO_LARGE;
        }
        int wanted = log.context.faults().at("log.read.one-batch") ? firstBytes : Math.max(limitBytes, firstBytes);
        int intactEnd = log.segments.get(number).corruption().positionOfFirstFrom(scan.batch().nextOffset(),
                Integer.MAX_VALUE);
        int availableBytes = Math.min(intactEnd, endPosition(number, position, bound)) - position;
        int length = Math.min(wanted, availableBytes);
        if (length <= 0) {
            return LogRead.NOTHING;
        }
        assert length <= maxBytes || (minOneBatch && length <= firstBytes) : "the read exceeds its size limit";
        // Only the last segment can grow. A read that stops at cold data does not reach new records either.
        boolean stopsAtColdData = limitBytes < Math.min(maxBytes, availableBytes);
        boolean mayGrow = number == log.segments.size() - 1 && !stopsAtColdData;
        return LogRead.found(log.segments.get(number).region(position, length), mayGrow);
    }

    /** The number of bytes that a read may return without blocking. The scan is at the read's first batch. */
    private int readyBytes(int number, int position, int firstBytes, Purpose purpose) {
        if (purpose != Purpose.CONSUMER) {
            return Math.max(readAhead(number, position), firstBytes);
        }
        return coldReads.verifyAhead(number, position, firstBytes, log.context.scan().batch().baseOffset());
    }

    /** Whether the segments in this index range may be sent to a follower. If not, requests their verification. */
    private boolean areOffsetsVerified(int firstNumber, int lastNumber) {
        boolean all = true;
        for (Segment segment : log.segments.all().subList(firstNumber, lastNumber + 1)) {
            if (segment.offsetsChecksum() != SegmentSummary.UNKNOWN
                    && !segment.corruption().clearance().tryUse(log.context.clock().nanoTime())) {
                log.corruption.requestClearance(segment);
                all = false;
            }
        }
        return all;
    }

    /**
     * Validates the first batch of a read. If the batch starts before the requested offset, its base offset can only be
     * verified against the next batch.
     */
    private void checkFirstBatch(long offset, int number) {
        Segment segment = log.segments.get(number);
        RecordBatch batch = log.context.scan().batch();
        BatchSequence.check(log, segment, Math.min(offset, batch.baseOffset()), batch);
        if (batch.baseOffset() < offset && batch.nextOffset() != log.offsets.end()) {
            long nextOffset = batch.nextOffset();
            if (nextOffset > log.offsets.end() || (locate(nextOffset) < log.segments.size()
                    && log.context.scan().batch().baseOffset() < nextOffset)) {
                throw new CorruptFileException(segment.file().path(), "the batches at offset " + offset + " overlap");
            }
            locateIn(segment, offset, 0);
        }
    }

    /** Throws if a lookup that ended in segment {@code number} passed over a corrupt range below {@code bound}. */
    private void checkNothingSkipped(long offset, int number, long bound) {
        log.corruption.checkReadable(offset, number == log.segments.size() ? bound
                : Math.min(bound, log.context.scan().batch().nextOffset()));
    }

    /**
     * Positions the scan at the first batch that contains or follows an offset, and returns the segment's list index.
     *
     * @throws CorruptFileException if the offset falls in an unexpected gap
     */
    private int locate(long offset) {
        int first = log.segments.floor(offset);
        int number = first;
        while (number < log.segments.size() && !locateIn(log.segments.get(number), offset, 0)) {
            number++;
        }
        Segment segment = log.segments.get(first);
        checkEarlierReads(segment);
        if (number != first && number < log.segments.size()) {
            checkEarlierReads(log.segments.get(number));
        }
        long found = number == log.segments.size() ? log.offsets.end() : log.context.scan().batch().baseOffset();
        if (log.isLoss(offset, found)) {
            log.corruption.checkReadable(offset, found);
            throw new CorruptFileException(segment.file().path(), "no batch has offset " + offset);
        }
        // The checksum does not cover the base offset, so corruption can make an earlier batch seem to have the offset.
        if (number == first && log.isLoss(segment.expectedOffset(), found) && !log.corruption.has(found - 1)) {
            throw new CorruptFileException(segment.file().path(),
                    "a batch has the base offset " + found + " instead of " + segment.expectedOffset());
        }
        return number;
    }

    /**
     * Reports a segment to the scrubber if an earlier read found a bad index entry or a transfer to a client failed.
     */
    private void checkEarlierReads(Segment segment) {
        if (segment.takeWrongEntry() || segment.file().takeRegionFailure()) {
            log.corruption.suspect(segment);
        }
    }

    /** Positions the shared scan at an offset in a segment, starting the search at position {@code from} or later. */
    public boolean locateIn(Segment segment, long offset, int from) {
        return segment.locate(offset, Math.max(from, recentAppends.searchStart(segment, offset)));
    }

    /** Like {@link #locate}, but skips empty batches, except the last one before {@code bound}. */
    private int locateRecords(long offset, long bound) {
        BatchScan scan = log.context.scan();
        int number = locate(offset);
        while (number < log.segments.size() && isEmpty(scan.batch()) && scan.batch().nextOffset() < bound) {
            long nextOffset = scan.batch().nextOffset();
            if (scan.next() != BatchScan.Step.BATCH) {
                number = locate(nextOffset);
            }
        }
        return number;
    }

    /** A skipped batch is not verified, so a corrupt record count alone must not make it look empty. */
    private static boolean isEmpty(RecordBatch batch) {
        return batch.recordCount() == 0 && batch.sizeBytes() == RecordBatch.HEADER_SIZE_BYTES;
    }

    /** The position in a segment where the batches below {@code bound} end. */
    private int endPosition(int number, int from, long bound) {
        Segment segment = log.segments.get(number);
        boolean wholly =
                bound >= log.segments.endOffset(number, log.offsets.end()) && !log.offsets.isFileTruncationPending();
        if (wholly || !locateIn(segment, bound, from)) {
            return segment.sizeBytes();
        }
        return (int) log.context.scan().position();
    }

    @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset) {
        for (int number = 0; number < log.segments.size(); number++) {
            Segment segment = log.segments.get(number);
            long endOffset = log.segments.endOffset(number, log.offsets.end());
            if (endOffset > fromOffset && segment.maxTimestampMs() >= timestampMs) {
                boolean found = segment.locateTimestamp(timestampMs, fromOffset);
                checkEarlierReads(segment);
                // The first matching batch could be a corrupt batch in this segment or just before it.
                checkNothingSkipped(Math.max(fromOffset, segment.baseOffset() - 1),
                        found ? number : log.segments.size(), endOffset);
                if (found) {
                    return located(segment);
                }
            }
        }
        return null;
    }

    @Nullable BatchPosition batchOfMaxTimestamp() {
        Segment latest = log.segments.first();
        for (Segment segment : log.segments.all()) {
            if (segment.maxTimestampMs() > latest.maxTimestampMs()) {
                latest = segment;
            }
        }
        log.corruption.checkReadable(latest.maxTimestampOffset(), latest.maxTimestampOffset() + 1);
        if (latest.maxTimestampMs() == RecordBatch.NO_TIMESTAMP
                || !latest.locate(latest.maxTimestampOffset(), 0)) {
            return null;
        }
        return located(latest);
    }

    @Nullable BatchPosition batchAt(long offset) {
        if (offset < log.offsets.start() || offset >= log.offsets.end()) {
            return null;
        }
        int number = locate(offset);
        checkNothingSkipped(offset, number, log.offsets.end());
        return number == log.segments.size() ? null : located(log.segments.get(number));
    }

    private @Nullable BatchPosition located(Segment segment) {
        BatchScan scan = log.context.scan();
        RecordBatch batch = scan.batch();
        if (batch.baseOffset() >= log.offsets.end()) {
            return null;
        }
        log.context.pageCache().beforeRead(segment.file(), scan.position(), batch.sizeBytes());
        return new BatchPosition(batch.baseOffset(), batch.lastOffset(), batch.maxTimestamp(),
                batch.partitionLeaderEpoch(),
                segment.region((int) scan.position(), (int) (scan.nextPosition() - scan.position())));
    }

    /** Returns only the aborted transactions that overlap a consumer's read; the rest of the log may have many more. */
    List<AbortedTransaction> abortedTransactions(long fromOffset, int sizeBytes, long upperBound) {
        long doubtfulFrom = missingMarkers.firstDoubtfulOffset(fromOffset);
        if (doubtfulFrom != Long.MAX_VALUE
                && locateRecords(fromOffset, Math.min(upperBound, log.offsets.end())) < log.segments.size()) {
            missingMarkers.checkRead(log.context.scan(), sizeBytes, doubtfulFrom);
        }
        int number = Math.max(0, log.segments.floor(fromOffset));
        while (number < log.segments.size() && log.segments.get(number).indexes().transactions().entries() == 0) {
            number++;
        }
        if (number == log.segments.size()) {
            return List.of();
        }
        int located = locateRecords(fromOffset, Math.min(upperBound, log.offsets.end()));
        if (located == log.segments.size()) {
            return List.of();
        }
        int end = (int) Math.min(Integer.MAX_VALUE, log.context.scan().position() + sizeBytes);
        long bound = Math.min(log.segments.get(located).offsetBoundAt(end),
                log.segments.endOffset(located, log.offsets.end()));
        return collectAborted(fromOffset, Math.min(upperBound, bound));
    }

    List<AbortedTransaction> abortedTransactions(long fromOffset, long upperBound) {
        missingMarkers.checkRange(fromOffset, upperBound);
        return collectAborted(fromOffset, upperBound);
    }

    private List<AbortedTransaction> collectAborted(long fromOffset, long upperBound) {
        List<AbortedTransaction> found = new ArrayList<>(0);
        for (int number = Math.max(0, log.segments.floor(fromOffset)); number < log.segments.size(); number++) {
            if (log.segments.get(number).indexes().transactions().collect(fromOffset, upperBound, found)) {
                break;
            }
        }
        return found;
    }
}
