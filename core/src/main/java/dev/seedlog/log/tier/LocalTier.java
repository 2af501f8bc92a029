package dev.seedlog.log.tier;

import dev.seedlog.base.FileRegion;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.LogReader.Purpose;
import dev.seedlog.log.LogState;
import dev.seedlog.log.NotLoadedException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.SegmentRewrites.Kind;
import dev.seedlog.log.config.TieringConfig;
import dev.seedlog.log.file.BadSectors;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.integrity.BatchSequence;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Provides the operations on local segments that tiered storage needs for uploads and local retention. Methods that
 * access the disk throw {@link LogDirectoryOffline} if the log directory is offline or fails, and
 * {@link CorruptFileException} if they encounter corruption.
 */
public final class LocalTier {
    private final PartitionLog log;

    /**
     * A segment, or the remainder of a segment after a given offset.
     *
     * @param timestampMs the timestamp from which the segment's age is measured
     * @param writeMs the time of the segment's last write or upload
     */
    public record Part(long endOffset, long sizeBytes, long timestampMs, long writeMs) {
    }

    public LocalTier(PartitionLog log) {
        this.log = log;
    }

    /** Whether the files may be read and deleted now. */
    public boolean isUsable() {
        return !log.isClosed() && log.isOnline() && log.isAppendable();
    }

    /** The inactive segments that end at or below {@code maxEndOffset}, starting at {@code fromOffset}. */
    public List<Part> closedSegments(long fromOffset, long maxEndOffset) {
        SegmentList segments = log.state().segments;
        List<Part> parts = new ArrayList<>();
        for (int number = Math.max(0, segments.floor(fromOffset)); number < segments.size() - 1
                && segments.get(number + 1).baseOffset() <= maxEndOffset; number++) {
            Segment segment = segments.get(number);
            parts.add(new Part(segments.get(number + 1).baseOffset(), bytesFrom(segment, fromOffset),
                    segment.retentionTimestampMs(), segment.lastWriteMs()));
        }
        return parts;
    }

    /**
     * Returns the segments between {@code fromOffset} and {@link #settledOffset} that are due for upload. A segment is
     * due once it reaches {@code log.remote.copy.lag.ms} or {@code log.remote.copy.lag.bytes}, or the topic-level
     * overrides (KIP-1241). These lag settings are ignored while the log directory is low on disk space.
     */
    public List<Part> dueSegments(long fromOffset) {
        List<Part> closed = closedSegments(fromOffset, settledOffset());
        TieringConfig config = log.config().tiering();
        if (closed.isEmpty() || config.copyLagMs() == 0 || config.copyLagBytes() == 0 || log.space().isShort()) {
            return closed;
        }
        long nowMs = log.state().context.clock().clusterMillis();
        long newerBytes = bytesFrom(fromOffset);
        int count = 0;
        for (; count < closed.size(); count++) {
            long ageMs = nowMs - closed.get(count).timestampMs();
            newerBytes -= closed.get(count).sizeBytes();
            // A timestamp in the future must not delay the upload.
            boolean isOld = config.copyLagMs() > 0 && (ageMs < 0 || ageMs >= config.copyLagMs());
            if (!isOld && (config.copyLagBytes() < 0 || newerBytes < config.copyLagBytes())) {
                break;
            }
        }
        return closed.subList(0, count);
    }

    /** The upper bound for uploads: the last stable offset, once it is final and no compaction is in progress. */
    private long settledOffset() {
        return !log.state().rewrites.isRunning(Kind.COMPACTION) ? log.state().settledOffset() : log.logStartOffset();
    }

    /** The total size of the batches from this offset to the log end. */
    public long bytesFrom(long offset) {
        SegmentList segments = log.state().segments;
        return segments.all().stream().skip(Math.max(0, segments.floor(offset)))
                .mapToLong(segment -> bytesFrom(segment, offset)).sum();
    }

    private int bytesFrom(Segment segment, long offset) {
        try {
            return segment.sizeBytes()
                    - (offset <= segment.baseOffset() ? 0 : log.state().search(() -> segment.positionOf(offset)));
        } catch (CorruptFileException e) {
            // Underestimating the size is safe, because retention then keeps more. The scrubber will verify the
            // segment.
            return 0;
        }
    }

    /** Whether a batch covers {@code offset - 1}. Compaction may have removed that batch. */
    public boolean endsWithBatch(long offset) {
        if (offset > log.gapsBelow()) {
            return true;
        }
        BatchPosition last = log.lookup().batchAt(offset - 1);
        if (last != null) {
            last.region().release();
        }
        return last != null && last.baseOffset() < offset;
    }

    /**
     * Returns the offset below which segments exceed {@code log.local.retention.ms} or
     * {@code log.local.retention.bytes} (or the topic-level overrides), or 0 if no segment does. The active segment is
     * excluded.
     */
    public long expiredEnd() {
        SegmentList segments = log.state().segments;
        // While the log directory is low on disk space, all segments count as expired.
        int count = Math.min(log.space().isShort() ? segments.size() : countExpired(), segments.size() - 1);
        return count == 0 ? 0 : segments.get(count).baseOffset();
    }

    /** Rolls the active segment so that it can be uploaded, if it has expired or disk space is low. */
    public void rollIfExpired() {
        boolean needsDiskSpace = log.space().isShort() && log.config().tiering().copies();
        if (countExpired() == log.state().segments.size() || needsDiskSpace) {
            roll();
        }
    }

    private int countExpired() {
        LogState state = log.state();
        TieringConfig config = state.config().tiering();
        SegmentList segments = state.segments;
        long nowMs = state.context.clock().expiryMillis();
        long surplusBytes = config.localRetentionBytes() < 0 ? -1 : segments.sizeBytes() - config.localRetentionBytes();
        int count = 0;
        for (; count < segments.size(); count++) {
            Segment segment = segments.get(count);
            // A timestamp in the future must not keep an uploaded segment on the disk (KAFKA-20609).
            long ageMs = nowMs - Math.min(segment.ageStartMs(state.config().localAgeBasis()), segment.lastWriteMs());
            boolean isOld = config.localRetentionMs() >= 0 && ageMs > config.localRetentionMs();
            if (!isOld && surplusBytes < segment.sizeBytes()) {
                break;
            }
            surplusBytes -= segment.sizeBytes();
        }
        return count;
    }

    /**
     * Returns the end offset of the last segment below {@code maxEndOffset} that is corrupt or may have gaps from
     * discarded records, or 0 if there is no such segment.
     */
    public long corruptEnd(long maxEndOffset) {
        SegmentList segments = log.state().segments;
        for (int number = segments.floor(maxEndOffset) - 1; number >= 0; number--) {
            long endOffset = segments.get(number + 1).baseOffset();
            if (segments.get(number).baseOffset() < log.gapsBelow()
                    || !segments.get(number).corruption().ranges().isEmpty()) {
                return endOffset;
            }
        }
        return 0;
    }

    /** Rolls the active segment if it has records, all of them committed. Returns whether it did. */
    public boolean roll() {
        LogState state = log.state();
        log.write();
        if (state.segments.active().sizeBytes() == 0 || state.offsets.highWatermark() < state.offsets.end()
                || !state.context.rolls().hasSpace() || !log.space().tryTakeForRoll()) {
            return false;
        }
        log.storage().rollAt(state.offsets.end());
        return true;
    }

    /** The base offset of the segment that contains this offset, or of the first segment if the offset precedes it. */
    public long segmentBaseOf(long offset) {
        SegmentList segments = log.state().segments;
        return segments.get(Math.max(0, segments.floor(offset))).baseOffset();
    }

    /**
     * Locates batches to upload, with the same validation as a follower fetch. The caller passes the resulting region
     * to {@link #copyVerified}.
     */
    public LogRead read(long offset, int maxBytes, long endOffset) {
        return log.state().search(() -> log.reader().readWarm(offset, maxBytes, true, endOffset, Purpose.FOLLOWER));
    }

    /**
     * Copies the batches returned by {@link #read} into a buffer, then verifies the CRCs, offsets and leader epochs of
     * the copied batches.
     *
     * @param onBatch called for each batch in the target buffer, excluding a trailing partial batch
     */
    public void copyVerified(FileRegion region, long offset, MutableDirectBuffer target, int targetOffset,
            Consumer<RecordBatch> onBatch) {
        LogState state = log.state();
        Segment segment = state.segments.get(state.segments.floor(offset));
        state.search(() -> {
            BatchCursor cursor =
                    new BatchCursor().wrap(target, targetOffset, BadSectors.readAll(region, target, targetOffset));
            long nextOffset = -1;
            while (cursor.next() == BatchCursor.Step.BATCH && cursor.batch().isCrcValid()) {
                RecordBatch batch = cursor.batch();
                // The read has checked the offset of the first batch.
                BatchSequence.check(state, segment, nextOffset < 0 ? batch.baseOffset() : nextOffset, batch);
                nextOffset = batch.nextOffset();
                onBatch.accept(batch);
            }
            if (nextOffset < 0) {
                throw new CorruptFileException(segment.file().path(), "the batch at offset " + offset + " is corrupt");
            }
            return nextOffset;
        });
    }

    /** Whether the producer snapshot at this offset may not be durable yet. */
    public boolean isSnapshotPending(long offset) {
        return log.flushes().isSnapshotPending(offset);
    }

    /**
     * Like {@link #producersAt} for the local log start offset, without blocking on the disk.
     *
     * @throws NotLoadedException while the snapshot is being prefetched
     */
    public @Nullable ProducerSnapshot producersAtStart() {
        log.reader().requireStartSnapshot();
        return producersAt(log.logStartOffset());
    }

    /** Returns the producer snapshot at a segment's base offset, or null if the snapshot is missing or invalid. */
    public @Nullable ProducerSnapshot producersAt(long offset) {
        LogState state = log.state();
        byte[] bytes = state.search(() -> state.snapshots.contains(offset)
                ? SmallFiles.read(state.context.disk(), state.snapshots.path(offset)) : null);
        ProducerSnapshot snapshot = bytes == null ? null : new ProducerSnapshot(offset, bytes);
        return snapshot != null && snapshot.isValid() ? snapshot : null;
    }
}
