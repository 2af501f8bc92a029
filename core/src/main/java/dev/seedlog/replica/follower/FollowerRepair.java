package dev.seedlog.replica.follower;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RangeRepair;
import dev.seedlog.log.segment.DamagedRange;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the first damaged range of a follower's log again, in one leader epoch. The follower fetches here instead of
 * at its log end, so the leader does not add it to the ISR.
 *
 * <p>Usually the leader's batches fit the damaged bytes exactly, and are written in their place. Otherwise the log has
 * to be truncated before the damage. The valid records after it may be the only readable ones, so the follower first
 * reads all of them from the leader, without storing them.
 */
final class FollowerRepair {

    /** The steps. A change of the log's damage starts a new repair. */
    private enum State {
        /** Collects the batches of the range. Then OVERWRITING, or PROBING if they do not fit. */
        COLLECTING,
        /** The log writes the batches. */
        OVERWRITING,
        /** Reads the records that a truncation would remove. Then REFETCHABLE. */
        PROBING,
        /** The leader has sent all committed records that a truncation would remove. */
        REFETCHABLE
    }

    private final PartitionLog log;
    private final DamagedRange range;
    private final RangeRepair repair;
    private State state = State.COLLECTING;
    private long fetchOffset;
    private long agreedOffset;
    private byte @Nullable [] batches;
    private int collectedBytes;

    FollowerRepair(PartitionLog log, RangeRepair repair) {
        this.log = log;
        this.range = repair.range();
        this.repair = repair;
        this.fetchOffset = range.startOffset();
        if (!repair.canOverwrite()) {
            probeFrom(repair.refetchOffset());
        }
    }

    /** Starts to read the leader's log from an offset on. */
    void probeFrom(long offset) {
        state = State.PROBING;
        fetchOffset = offset;
        batches = null;
    }

    /** The offset of the next fetch. */
    long fetchOffset() {
        return fetchOffset;
    }

    /** The last fetch offset that the leader has accepted. The logs do not diverge below it. */
    long agreedOffset() {
        return agreedOffset;
    }

    /** Whether it needs more batches. */
    boolean isFetching() {
        return state == State.COLLECTING || state == State.PROBING;
    }

    /** Whether the log can be truncated before the damage, since the leader can send the records again. */
    boolean isRefetchable() {
        return state == State.REFETCHABLE;
    }

    /** Takes the valid batches of a response, which may have none. */
    void take(BufferSlice fetched, long leaderHighWatermark) {
        if (!isFetching()) {
            return;
        }
        agreedOffset = fetchOffset;
        BatchCursor cursor = new BatchCursor().wrap(fetched.buffer(), fetched.offset(), fetched.lengthBytes());
        boolean isAtLeadersEnd = fetched.lengthBytes() == 0 && fetchOffset >= leaderHighWatermark;
        if (state == State.COLLECTING) {
            if (isAtLeadersEnd || !collect(cursor)) {
                probeFrom(repair.refetchOffset());
            }
            return;
        }
        while (cursor.next() == BatchCursor.Step.BATCH) {
            fetchOffset = cursor.batch().nextOffset();
        }
        long committedEnd = Math.min(log.logEndOffset(), Math.max(leaderHighWatermark, log.highWatermark()));
        if (isAtLeadersEnd || fetchOffset >= committedEnd) {
            state = State.REFETCHABLE;
        }
    }

    /** Returns false if the batches are not those that the range had. */
    private boolean collect(BatchCursor cursor) {
        if (batches == null) {
            batches = new byte[range.sizeBytes()];
        }
        while (fetchOffset < range.endOffset() && cursor.next() == BatchCursor.Step.BATCH) {
            RecordBatch batch = cursor.batch();
            // Batches with the same offset and leader epoch are the same in all replicas (KIP-101).
            if (batch.baseOffset() != fetchOffset || batch.sizeBytes() > batches.length - collectedBytes
                    || batch.partitionLeaderEpoch() != log.leaderEpochs().epochOf(fetchOffset)) {
                return false;
            }
            batch.buffer().getBytes(batch.bufferOffset(), batches, collectedBytes, batch.sizeBytes());
            collectedBytes += batch.sizeBytes();
            fetchOffset = batch.nextOffset();
        }
        if (fetchOffset < range.endOffset()) {
            return true;
        }
        if (fetchOffset > range.endOffset() || collectedBytes < batches.length) {
            return false;
        }
        state = State.OVERWRITING;
        repair.overwrite(batches);
        return true;
    }
}
