package dev.seedlog.log;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Appends batches to a log. Batches are queued during an event loop iteration, and {@link #write} writes the entire
 * queue in one operation at the end of the iteration. The log end offset, producer state and indexes are updated only
 * after that write succeeds.
 */
final class LogAppender {

    /**
     * Queued coordinator batches are written immediately once they exceed this size. No memory budget covers these
     * batches, and they can be much larger than their requests, because every committed offset repeats the group id.
     */
    private static final int MAX_COORDINATOR_QUEUE_BYTES = 64 * 1024;

    private final LogState log;
    private final FlushTracker flushes;
    private final RecentAppends recentAppends;
    private final TurnWrites turnWrites;
    private final Runnable onWritten;
    private final Runnable write = this::write;
    private final AppendQueue queue = new AppendQueue();
    private final BatchCursor cursor = new BatchCursor();
    private final MutableRecordBatch mutableBatch = new MutableRecordBatch();
    /** The offset after the last queued record; the log end offset if the queue is empty. */
    private long queuedEndOffset;
    /** The latest leader epoch, including queued batches. Batches of earlier epochs are rejected. */
    private int queuedEpoch;

    /** An appender with an empty queue; {@code onWritten} is called after each write. */
    LogAppender(LogState log, FlushTracker flushes, RecentAppends recentAppends, TurnWrites turnWrites,
            Runnable onWritten) {
        this.log = log;
        this.flushes = flushes;
        this.recentAppends = recentAppends;
        this.turnWrites = turnWrites;
        this.onWritten = onWritten;
        dropQueued();
    }

    AppendResult appendAsLeader(MutableDirectBuffer buffer, int offset, int lengthBytes, int leaderEpoch,
            AppendOrigin origin) {
        long next = queuedEndOffset;
        long timestampMs = RecordBatch.NO_TIMESTAMP;
        int batches = 0;
        for (cursor.wrap(buffer, offset, lengthBytes); cursor.next() == BatchCursor.Step.BATCH; batches++) {
            RecordBatch batch = cursor.batch();
            timestampMs = Math.max(timestampMs, batch.maxTimestamp());
            next += batch.lastOffsetDelta() + 1L;
        }
        checkWhole(offset + lengthBytes, batches);
        // A transaction marker must fit into any log, or the transaction would never end.
        if (lengthBytes > log.config().segmentBytes() && origin != AppendOrigin.COORDINATOR) {
            releaseViews();
            return AppendResult.rejected(AppendStatus.RECORD_LIST_TOO_LARGE);
        }
        rollIfNeeded(lengthBytes, timestampMs, queuedEndOffset, next - 1);
        return assignOffsets(buffer, offset, lengthBytes, leaderEpoch, origin);
    }

    private AppendResult assignOffsets(MutableDirectBuffer buffer, int offset, int lengthBytes, int leaderEpoch,
            AppendOrigin origin) {
        long next = queuedEndOffset;
        long timestampMs = RecordBatch.NO_TIMESTAMP;
        for (cursor.wrap(buffer, offset, lengthBytes); cursor.next() == BatchCursor.Step.BATCH;) {
            RecordBatch batch = cursor.batch();
            AppendStatus status = log.producers().prepare(batch, next, origin);
            if (status != AppendStatus.APPENDED) {
                // A Produce request has one batch per partition, so an append succeeds or fails completely (KIP-98).
                Invariant.check(next == queuedEndOffset, "log-one-producer-batch", log.partition,
                        "a batch at offset %d is rejected, but the append began at %d", next, queuedEndOffset);
                releaseViews();
                return rejected(status);
            }
            mutableBatch.wrap(buffer, batch.bufferOffset()).baseOffset(next);
            mutableBatch.partitionLeaderEpoch(leaderEpoch);
            timestampMs = Math.max(timestampMs, batch.maxTimestamp());
            next = batch.nextOffset();
        }
        long base = queuedEndOffset;
        enqueue(new BufferSlice(buffer, offset, lengthBytes), next, leaderEpoch);
        if (origin == AppendOrigin.COORDINATOR && queue.sizeBytes() > MAX_COORDINATOR_QUEUE_BYTES) {
            write();
            // The write can start a flush, whose failure ends the leadership without an exception.
            log.context.health().check();
        }
        return new AppendResult(AppendStatus.APPENDED, base, next - 1, timestampMs);
    }

    private AppendResult rejected(AppendStatus status) {
        if (status == AppendStatus.DUPLICATE) {
            log.context.probes().hit("log.producer.duplicate");
            return log.producers().duplicate();
        }
        log.context.probes().hit("log.producer.rejected");
        return AppendResult.rejected(status);
    }

    AppendResult appendAsFollower(DirectBuffer buffer, int offset, int lengthBytes) {
        long next = queuedEndOffset;
        long base = -1;
        int epoch = queuedEpoch;
        long timestampMs = RecordBatch.NO_TIMESTAMP;
        int batches = 0;
        for (cursor.wrap(buffer, offset, lengthBytes); cursor.next() == BatchCursor.Step.BATCH; batches++) {
            RecordBatch batch = cursor.batch();
            if (batch.baseOffset() < next || batch.partitionLeaderEpoch() < epoch || batch.lastOffsetDelta() < 0) {
                releaseViews();
                return AppendResult.rejected(AppendStatus.UNEXPECTED_OFFSET);
            }
            base = base < 0 ? batch.baseOffset() : base;
            next = batch.nextOffset();
            epoch = batch.partitionLeaderEpoch();
            timestampMs = Math.max(timestampMs, batch.maxTimestamp());
        }
        checkWhole(offset + lengthBytes, batches);
        rollIfNeeded(lengthBytes, timestampMs, base, next - 1);
        for (cursor.wrap(buffer, offset, lengthBytes); cursor.next() == BatchCursor.Step.BATCH;) {
            log.producers().prepare(cursor.batch(), cursor.batch().baseOffset(), AppendOrigin.REPLICATION);
        }
        enqueue(new BufferSlice(buffer, offset, lengthBytes), next, epoch);
        return new AppendResult(AppendStatus.APPENDED, base, next - 1, timestampMs);
    }

    private void checkWhole(int end, int batches) {
        if (cursor.position() != end || batches == 0) {
            throw new IllegalArgumentException("incomplete batches: " + cursor.problem());
        }
    }

    private void enqueue(BufferSlice batches, long endOffset, int epoch) {
        assert endOffset > queuedEndOffset : "an append must add an offset";
        if (queue.isEmpty()) {
            turnWrites.add(write);
        }
        queue.add(batches);
        queuedEndOffset = endOffset;
        queuedEpoch = epoch;
    }

    /**
     * Rolls the active segment if the new batches do not fit, first writing any queued batches to the old segment. If
     * the node does not have the resources for another segment, the active segment grows beyond the topic's limits.
     */
    private void rollIfNeeded(int lengthBytes, long timestampMs, long baseOffset, long lastOffset) {
        try {
            Segment active = log.segments.active();
            boolean isRollDue = active.shouldRoll(log.config(), lengthBytes, queue.sizeBytes(), timestampMs)
                    && !flushes.holdsLargeSnapshot() && active.mayRoll(log.segments.size());
            if (isRollDue || active.mustRoll(lengthBytes, queue.sizeBytes(), lastOffset)) {
                write();
                roll(lastOffset - log.offsets.end() > Integer.MAX_VALUE ? baseOffset : log.offsets.end());
            }
        } catch (DiskException e) {
            throw log.context.health().fail("rolling " + log.directory(), e);
        }
    }

    /** Rolls at the log end offset, or first moves the log end to a higher offset. The queue must be empty. */
    void rollAt(long offset) {
        assert queue.isEmpty() : "queued batches belong in the old segment";
        if (offset != log.offsets.end()) {
            log.offsets.advanceEnd(offset);
            log.reportOffsets();
            dropQueued();
        }
        try {
            roll(offset);
        } catch (DiskException e) {
            throw log.context.health().fail("rolling " + log.directory(), e);
        }
    }

    /** Starts a new active segment, unless the active one already begins at {@code baseOffset}. */
    void roll(long baseOffset) {
        Segment active = log.segments.active();
        if (active.baseOffset() == baseOffset) {
            return;
        }
        active.seal();
        flushes.onRolled(active);
        flushes.snapshotAt(baseOffset);
        log.segments.add(Segment.create(log.context, log.directory(), baseOffset, log.config()));
        flushes.onDirectoryChanged();
        flushes.request();
    }

    /**
     * Writes the queue in one operation.
     *
     * @throws LogDirectoryOffline if that fails; the queue is dropped
     */
    void write() {
        if (queue.isEmpty()) {
            return;
        }
        try {
            log.context.health().check();
            Segment active = log.segments.active();
            int position = active.sizeBytes();
            recentAppends.beforeAppend();
            active.write(queue.slices(), queue.count(), queue.sizeBytes());
            for (int i = 0; i < queue.count(); i++) {
                position = index(active, queue.slices()[i], position);
            }
            assert position == active.sizeBytes() : "every written batch must be indexed";
            log.producers().commit(active::noteAborted);
        } catch (DiskException e) {
            dropQueued();
            throw log.context.health().fail("writing to " + log.directory(), e);
        } catch (LogDirectoryOffline e) {
            dropQueued();
            throw e;
        }
        log.offsets.advanceEnd(queuedEndOffset);
        log.reportOffsets();
        queue.clear();
        releaseViews();
        flushes.onWritten();
        onWritten.run();
    }

    private int index(Segment active, BufferSlice batches, int from) {
        int position = from;
        for (cursor.wrap(batches.buffer(), batches.offset(),
                batches.lengthBytes()); cursor.next() == BatchCursor.Step.BATCH;) {
            RecordBatch batch = cursor.batch();
            // The indexes get an entry every index.interval.bytes (log.index.interval.bytes).
            active.noteBatch(batch, position, log.config().indexIntervalBytes());
            log.epochs().assign(batch.partitionLeaderEpoch(), batch.baseOffset());
            position += batch.sizeBytes();
        }
        return position;
    }

    /** Drops the queue: the next append continues at the log's end. */
    void dropQueued() {
        queue.clear();
        releaseViews();
        log.producers().rollback();
        queuedEndOffset = log.offsets.end();
        queuedEpoch = log.epochs().latestEpoch();
    }

    private void releaseViews() {
        cursor.release();
        mutableBatch.release();
    }

    /** Called when the leader starts an epoch at the log end offset. Batches from older epochs may not follow. */
    void beginEpoch(int leaderEpoch) {
        queuedEpoch = Math.max(queuedEpoch, leaderEpoch);
    }

    boolean isQueueEmpty() {
        return queue.isEmpty();
    }

    long queuedEndOffset() {
        return queuedEndOffset;
    }
}
