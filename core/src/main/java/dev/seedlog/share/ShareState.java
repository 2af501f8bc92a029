package dev.seedlog.share;

import dev.seedlog.machine.CompositeResult;
import java.util.List;

/**
 * The durable state of a share partition, or a change to that state. Unknown numeric fields are {@link #UNSET}.
 *
 * @param stateEpoch the group epoch at which the state was initialized or reset; it fences a leader with older state
 * @param leaderEpoch the epoch of the last leader that has read the state; it fences earlier leaders
 * @param startOffset all records below this offset are done (acknowledged or archived); unset until a leader applies
 *     {@code share.auto.offset.reset}
 * @param deliveryCompleteCount the number of records at or above the start offset that are also done (KIP-1226)
 * @param batches the delivered records at or above the start offset; a change lists only the ranges that changed
 */
public record ShareState(int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount,
        List<StateBatch> batches) implements CompositeResult {

    /** A number without a value. */
    public static final int UNSET = -1;
    /** No value at all. */
    public static final ShareState NONE = initial(UNSET, UNSET);

    /** The state before the first leader has read it. */
    public static ShareState initial(int stateEpoch, long startOffset) {
        return new ShareState(stateEpoch, UNSET, startOffset, startOffset == UNSET ? UNSET : 0, List.of());
    }

    /** The change that only fences earlier leaders. */
    public static ShareState ofLeader(int leaderEpoch) {
        return ofLeader(leaderEpoch, UNSET);
    }

    /** The change for a leader's read. The start offset field carries the start offset of the leader's epoch. */
    public static ShareState ofLeader(int leaderEpoch, long epochStartOffset) {
        return new ShareState(UNSET, leaderEpoch, epochStartOffset, UNSET, List.of());
    }

    /** The offset after the last one that has a state. */
    long endOffset() {
        return batches.isEmpty() ? startOffset : batches.getLast().lastOffset() + 1;
    }

    /** This state without the offsets from one on. */
    ShareState truncatedTo(long offset) {
        List<StateBatch> kept = batches.stream().filter(batch -> batch.firstOffset() < offset)
                .map(batch -> new StateBatch(batch.firstOffset(), Math.min(batch.lastOffset(), offset - 1),
                        batch.state(), batch.deliveryCount()))
                .toList();
        long start = Math.min(startOffset, offset);
        return new ShareState(stateEpoch, leaderEpoch, start,
                (int) new InFlightRecords(start, kept).deliveryCompleteCount(), kept);
    }

    /** This state after a change. Nothing moves backwards, so a late or repeated write does no harm. */
    ShareState plus(ShareState change) {
        long start = Math.max(startOffset, change.startOffset);
        int completeCount = Math.max(startOffset == start ? deliveryCompleteCount : UNSET,
                change.startOffset == start ? change.deliveryCompleteCount : UNSET);
        return new ShareState(stateEpoch, Math.max(leaderEpoch, change.leaderEpoch), start, completeCount,
                StateBatch.merge(batches, change.batches, start));
    }

    ShareState withBatches(List<StateBatch> others) {
        return new ShareState(stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, others);
    }

    @Override
    public List<?> parts() {
        return batches;
    }
}
