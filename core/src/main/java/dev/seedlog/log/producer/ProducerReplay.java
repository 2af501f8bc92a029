package dev.seedlog.log.producer;

import dev.seedlog.env.Clock;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.io.BatchScan;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a log's producer state by loading the newest usable snapshot and replaying the batches after it. The replay
 * runs incrementally, because a segment can contain millions of batches. It also rebuilds lost transaction indexes.
 */
public final class ProducerReplay {

    private static final Logger LOGGER = LoggerFactory.getLogger(ProducerReplay.class);
    private static final int BATCHES_IN_SLICE = 2_000;
    /** When a batch is read in full, each block of this many bytes counts as an extra batch toward the step limit. */
    private static final int BYTES_OF_A_BATCH = 512;

    private final LogContext context;
    private final SegmentList segments;
    private final ProducerStateManager producers;
    private final SnapshotFiles snapshots;
    private final long compactedBelow;
    private final long endOffset;
    private final List<ProducerSnapshot> missing = new ArrayList<>(0);
    private final long startOffset;
    private int segmentNumber;
    private long position;
    private long nextOffset;
    private boolean located;
    private boolean expectsRepair;
    private @Nullable ExpiredProducers expired;
    private Observer observer = new Observer() {
    };

    /** Receives what a replay finds. By default, it rebuilds the transaction indexes that recovery has reset. */
    public interface Observer {
        /** Called for each valid batch, with its position in the segment. */
        default void onBatch(Segment segment, RecordBatch batch, int position) {
        }

        /** Called for each transaction that is aborted by a marker in the segment. */
        default void onAborted(Segment segment, AbortedTransaction aborted) {
            if (segment.transactionsLost()) {
                segment.noteAborted(aborted);
            }
        }
    }

    /**
     * Loads the snapshot.
     *
     * @param snapshotLimit the largest offset of a usable snapshot
     * @param compactedBelow compaction may have removed records below it
     * @param endOffset the end of the replay
     */
    public ProducerReplay(LogContext context, SegmentList segments, ProducerStateManager producers,
            SnapshotFiles snapshots,
            long snapshotLimit, long compactedBelow, long endOffset) {
        this.context = context;
        this.segments = segments;
        this.producers = producers;
        this.snapshots = snapshots;
        this.compactedBelow = compactedBelow;
        this.endOffset = endOffset;
        this.startOffset = loadSnapshot(Math.min(snapshotLimit, endOffset));
        this.nextOffset = startOffset;
        this.segmentNumber = Math.max(0, segments.floor(nextOffset));
    }

    /**
     * Sets whether another replica can repair the log. If so, the replay forgets the transactions that are open when it
     * reaches unreadable records, which may include their markers. Otherwise those transactions would hold back the
     * last stable offset forever if retention deleted the unreadable records before the repair. Their earlier records
     * stay hidden from {@code read_committed} consumers until the repair, which replays them again.
     */
    public ProducerReplay expectingRepair(boolean isExpected) {
        expectsRepair = isExpected;
        return this;
    }

    /** Makes the replay omit the {@link ExpiredProducers}, given {@code producer.id.expiration.ms}. */
    public ProducerReplay omittingExpired(long expirationMs) {
        // Recovery cannot wait for the other nodes' clocks, and omits only producers that the snapshot omits too.
        Clock clock = context.clock();
        long nowMs = clock.isExpiryTimeKnown() ? clock.expiryMillis() : clock.clusterMillis();
        expired = new ExpiredProducers(snapshots, nowMs - expirationMs);
        return this;
    }

    /** Replaces the observer, and returns this replay. */
    public ProducerReplay observedBy(Observer other) {
        observer = other;
        return this;
    }

    /**
     * Loads the latest usable snapshot, and returns the offset where the replay starts. A snapshot from before the
     * first segment is not usable, because the batches after it are missing.
     */
    private long loadSnapshot(long limit) {
        long first = segments.first().baseOffset();
        producers.clear();
        for (long offset = snapshots.latest(limit); offset >= first; offset = snapshots.latest(limit)) {
            String path = snapshots.path(offset);
            try {
                byte[] bytes = SmallFiles.read(context.disk(), path);
                if (bytes != null && producers.load(ProducerSnapshot.decode(path, bytes), offset, compactedBelow)) {
                    return offset;
                }
            } catch (CorruptFileException e) {
                LOGGER.warn("{}; rebuilding the producer state from the batches", e.getMessage());
                context.probes().hit("log.snapshot.corrupt");
            }
            snapshots.delete(offset);
        }
        return first;
    }

    /** The offset of the loaded snapshot, or the log's start. */
    public long startOffset() {
        return startOffset;
    }

    /** Declares what the next step will read, so that a caller on a serving shard can prefetch that data. */
    public void announceReads() {
        if (!isDone()) {
            Segment segment = segments.get(segmentNumber);
            context.pageCache().beforeRead(segment.file(), located ? position : segment.positionBefore(nextOffset),
                    2 * BATCHES_IN_SLICE * BYTES_OF_A_BATCH);
        }
    }

    /** Performs the next step, and returns true when the replay is complete. */
    public boolean advance() {
        if (!isDone()) {
            Segment segment = segments.get(segmentNumber);
            if (!replay(segment)) {
                return false;
            }
            segmentNumber++;
            located = false;
            resumeAfterCorruption(segment);
            noteMissing();
        }
        return isDone();
    }

    private boolean isDone() {
        return nextOffset >= endOffset || segmentNumber >= segments.size();
    }

    /** Continues from the snapshot after a corrupt segment, which alone reflects the unreadable batches. */
    private void resumeAfterCorruption(Segment replayed) {
        if (segmentNumber == segments.size()) {
            return;
        }
        long base = segments.get(segmentNumber).baseOffset();
        if (!replayed.corruption().ranges().isEmpty() && compactedBelow <= base && base <= endOffset
                && snapshots.isValid(base)) {
            nextOffset = loadSnapshot(base);
            segmentNumber = segments.floor(nextOffset);
        }
    }

    /** Rebuilds a missing snapshot at the start of a segment. It is needed after the segments before it are deleted. */
    private void noteMissing() {
        if (segmentNumber == segments.size()) {
            return;
        }
        long base = segments.get(segmentNumber).baseOffset();
        if (base <= endOffset && !snapshots.contains(base)) {
            missing.add(ProducerSnapshot.of(base, producers.entries()));
        }
    }

    /** The missing snapshots that the replay has rebuilt, by offset. */
    public List<ProducerSnapshot> missing() {
        return missing;
    }

    /** Replays a slice of a segment, and returns whether the segment is finished. */
    private boolean replay(Segment segment) {
        if (!located) {
            if (!segment.locate(nextOffset, 0)) {
                passTo(segment, endOffset);
                return true;
            }
            position = context.scan().position();
            located = true;
        }
        BatchScan scan = segment.scan(position, BatchScan.SCAN_BYTES);
        int left = BATCHES_IN_SLICE;
        while (left > 0) {
            BatchScan.Step step = scan.next();
            if (step == BatchScan.Step.INVALID) {
                // Torn writes were already truncated, so this is corruption. The replay can resume once the corrupt
                // range is known.
                located = false;
                throw corrupt(segment, scan, scan.problem());
            }
            passTo(segment, step == BatchScan.Step.END ? endOffset : Math.min(endOffset, scan.batch().baseOffset()));
            if (step == BatchScan.Step.END || scan.batch().baseOffset() >= endOffset) {
                break;
            }
            // Verify the CRC: one flipped bit could turn a commit into an abort, or a new batch into a duplicate. Skip
            // segments whose indexes were reset, because recovery has just verified them.
            boolean needsCheck = !segment.transactionsLost();
            if (needsCheck && !scan.isCrcValid()) {
                located = false;
                throw corrupt(segment, scan, "the checksum is wrong");
            }
            if (scan.batch().isControl()) {
                scan.loadRecords(EndTransactionMarkerReader.MAX_BYTES);
            }
            observer.onBatch(segment, scan.batch(), (int) scan.position());
            producers.replay(scan.batch(), aborted -> observer.onAborted(segment, aborted));
            if (expired != null && expired.includesProducerOf(scan.batch())) {
                producers.remove(scan.batch().producerId());
            }
            position = scan.nextPosition();
            nextOffset = scan.batch().nextOffset();
            left = Math.max(0, left - 1 - (needsCheck ? scan.batch().sizeBytes() / BYTES_OF_A_BATCH : 0));
        }
        return left > 0;
    }

    private void passTo(Segment segment, long offset) {
        if (offset > nextOffset) {
            segment.corruption().onReplayed(nextOffset, offset, producers.firstOpenOffset());
            if (expectsRepair && segment.corruption().overlaps(nextOffset, offset)) {
                producers.forgetOpenTransactions();
            }
        }
    }

    private static CorruptFileException corrupt(Segment segment, BatchScan scan, String problem) {
        return new CorruptFileException(segment.file().path(), "at position " + scan.position() + ": " + problem);
    }
}
