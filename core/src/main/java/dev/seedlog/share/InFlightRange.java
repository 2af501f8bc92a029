package dev.seedlog.share;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A range of consecutive offsets in {@link InFlightRecords} that have the same delivery state. */
final class InFlightRange {

    long firstOffset;
    /** Inclusive. */
    long lastOffset;
    RecordState state;
    int deliveryCount;
    /** The number of records that were delivered together with these the last time. */
    long cohortSize;
    /** The member that holds the lock; null unless ACQUIRED. */
    @Nullable String memberId;
    /** The client that last acquired the records; unknown once they are done. */
    LockHolder holder = LockHolder.UNKNOWN;
    long deadlineNanos;
    /** Whether a member has rejected the records, as opposed to using up their deliveries. */
    boolean isRejected;
    /** The number of the change that has led to this state. */
    long change;

    InFlightRange(long firstOffset, long lastOffset, RecordState state, int deliveryCount) {
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
        this.state = state;
        this.deliveryCount = deliveryCount;
        this.cohortSize = size();
    }

    long size() {
        return lastOffset - firstOffset + 1;
    }

    /** Ends this range before an offset, and returns the rest. */
    InFlightRange splitAt(long offset) {
        InFlightRange rest = new InFlightRange(offset, lastOffset, state, deliveryCount);
        rest.cohortSize = cohortSize;
        rest.memberId = memberId;
        rest.holder = holder;
        rest.deadlineNanos = deadlineNanos;
        rest.isRejected = isRejected;
        rest.change = change;
        lastOffset = offset - 1;
        return rest;
    }

    /**
     * Takes over the offsets of the next range if no rule tells them apart.
     *
     * @param writtenChange the last change that is stored
     */
    boolean tryAbsorb(InFlightRange next, long writtenChange) {
        boolean isAlike = state == next.state && deliveryCount == next.deliveryCount && switch (state) {
            case ACQUIRED -> deadlineNanos == next.deadlineNanos && Objects.equals(memberId, next.memberId);
            case ACKNOWLEDGED, ARCHIVED -> true;
            case AVAILABLE, ARCHIVING -> isRejected == next.isRejected && cohortSize == next.cohortSize
                    && Math.max(change, writtenChange) == Math.max(next.change, writtenChange)
                    && (state == RecordState.AVAILABLE || holder.equals(next.holder));
        };
        if (isAlike) {
            lastOffset = next.lastOffset;
            holder = holder.user().equals(next.holder.user()) ? holder : LockHolder.UNKNOWN;
            change = Math.max(change, next.change);
            cohortSize = state == RecordState.ACQUIRED ? Math.max(cohortSize, size()) : cohortSize;
        }
        return isAlike;
    }

    StateBatch toBatch() {
        return new StateBatch(firstOffset, lastOffset, state, (short) deliveryCount);
    }
}
