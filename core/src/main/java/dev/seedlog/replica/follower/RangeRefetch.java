package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.repair.RangeRepair;
import dev.seedlog.record.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * Refetches the first corrupt range of a follower's log, within one leader epoch. The follower fetches from that range
 * instead of from its log end offset, so the leader does not add it to the ISR.
 *
 * <p>Usually the leader still has the same batches, and the {@link RangeRepair} uses them to overwrite the corrupt
 * bytes ({@link OriginalBatches}) or to fill the hole. Otherwise the log must be truncated before the corrupt range.
 * The valid records after the range may be the only readable copy, so the follower first verifies that the leader can
 * send all of them, without storing them.
 */
final class RangeRefetch {

    /** The steps of the repair. Any change to the log's corrupt ranges starts a new repair. */
    private enum State {
        /** Collects the range's batches. Changes to WRITING, or to PROBING if the batches do not match. */
        COLLECTING,
        /** Passes a hole's batches to the log. Changes to WRITING, or to PROBING if the batches do not match. */
        FILLING,
        /** The log completes the repair without the leader. */
        WRITING,
        /** Reads from the leader the records that a truncation would remove. Changes to REFETCHABLE. */
        PROBING,
        /** The leader has sent all committed records that a truncation would remove. */
        REFETCHABLE,
        /** Fetches once, only to learn the leader's log start offset. Changes back to REFETCHABLE. */
        POLLING
    }

    private final PartitionLog log;
    private final RangeRepair repair;
    private State state = State.COLLECTING;
    private long fetchOffset;
    private long agreedOffset;
    private long refetchOffset;
    private @Nullable OriginalBatches batches;

    RangeRefetch(PartitionLog log, RangeRepair repair) {
        this.log = log;
        this.repair = repair;
        this.refetchOffset = repair.refetchOffset();
        this.fetchOffset = repair.range().startOffset();
        if (repair.isBlocked()) {
            state = State.WRITING;
        } else if (repair.canFill()) {
            state = State.FILLING;
        } else if (repair.canOverwrite()) {
            batches = new OriginalBatches(repair.range(), log.leaderEpochs(), repair.readIfCompacted());
            fetchOffset = batches.nextOffset();
        } else {
            probeFrom(refetchOffset);
        }
    }

    /** Starts reading the leader's log at this offset, to verify that the leader can resend the records. */
    void probeFrom(long offset) {
        state = State.PROBING;
        fetchOffset = offset;
        batches = null;
        repair.stopFetching();
    }

    /** Fetches once more after the log has become refetchable. */
    void pollLeader() {
        state = State.POLLING;
        fetchOffset = refetchOffset();
    }

    /** Discards an incomplete set of batches, because the next leader's log may differ. */
    void stop() {
        repair.stopFetching();
    }

    /** The offset of the next fetch. */
    long fetchOffset() {
        return fetchOffset;
    }

    /** The last fetch offset that the leader has accepted. The logs do not diverge below it. */
    long agreedOffset() {
        return agreedOffset;
    }

    /** Whether the repair needs more batches from the leader. */
    boolean isFetching() {
        return state != State.WRITING && state != State.REFETCHABLE;
    }

    /** Whether the hole's batches are staged, and the next response only confirms that the logs do not diverge. */
    boolean isConfirmingFill() {
        return state == State.FILLING && fetchOffset >= repair.range().endOffset();
    }

    /** Whether the leader has yet to send some of the committed records that a truncation would remove. */
    boolean isProbing() {
        return state == State.PROBING;
    }

    /** Whether the log can be truncated before the corrupt range, since the leader can send the records again. */
    boolean isRefetchable() {
        return state == State.REFETCHABLE;
    }

    /** The offset where the log must be truncated, once it {@linkplain #isRefetchable is refetchable}. */
    long refetchOffset() {
        return Math.max(refetchOffset, log.logStartOffset());
    }

    /** Processes a response's valid batches, which may be empty. */
    void take(BufferSlice fetched, long leaderHighWatermark, long leaderGapsBelow) {
        if (!isFetching()) {
            return;
        }
        if (state == State.POLLING) {
            state = State.REFETCHABLE;
            return;
        }
        agreedOffset = fetchOffset;
        if (state == State.FILLING) {
            switch (repair.fill(fetched, leaderHighWatermark)) {
                case INCOMPLETE -> fetchOffset = repair.fillOffset();
                case FETCHED -> state = State.WRITING;
                case UNAVAILABLE -> probeFrom(refetchOffset);
            }
            return;
        }
        BatchCursor cursor = new BatchCursor().wrap(fetched.buffer(), fetched.offset(), fetched.lengthBytes());
        if (state == State.COLLECTING) {
            boolean mayBeAtLeadersEnd = fetched.lengthBytes() == 0 && fetchOffset >= leaderHighWatermark;
            if (mayBeAtLeadersEnd || !collect(cursor)) {
                probeFrom(refetchOffset);
            }
            return;
        }
        if (log.config().compacts() && log.logStartOffset() < refetchOffset && refetchOffset < leaderGapsBelow) {
            // The leader may have removed tombstones for keys that still have values below the truncation offset.
            refetchOffset = log.logStartOffset();
            probeFrom(refetchOffset);
            return;
        }
        while (cursor.next() == BatchCursor.Step.BATCH) {
            fetchOffset = cursor.batch().nextOffset();
        }
        long committedEnd = Math.min(log.logEndOffset(), Math.max(leaderHighWatermark, log.highWatermark()));
        if (fetchOffset >= committedEnd) {
            state = State.REFETCHABLE;
        }
    }

    /** Returns false if the leader's batches do not match the range's original contents. */
    private boolean collect(BatchCursor cursor) {
        OriginalBatches collected = requireNonNull(batches);
        OriginalBatches.Progress progress = OriginalBatches.Progress.INCOMPLETE;
        while (progress == OriginalBatches.Progress.INCOMPLETE && cursor.next() == BatchCursor.Step.BATCH) {
            progress = collected.offer(cursor.batch());
        }
        fetchOffset = collected.nextOffset();
        if (progress == OriginalBatches.Progress.COMPLETE) {
            state = State.WRITING;
            repair.overwrite(collected.bytes());
        }
        return progress != OriginalBatches.Progress.UNAVAILABLE;
    }
}
