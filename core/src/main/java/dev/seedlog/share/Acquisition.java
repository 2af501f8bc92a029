package dev.seedlog.share;

import java.util.ArrayList;
import java.util.List;

/**
 * Locks the records of one share partition for one fetch. The caller reads the log from {@link
 * InFlightRecords#nextOffset} on, and offers batch after batch until the acquisition is complete.
 *
 * <p>A poison record ends each member that gets it, and its neighbours would use up their deliveries with it. So
 * records that were delivered often are acquired apart from others, in sets that halve with each attempt. The last
 * attempt has a single record.
 */
public final class Acquisition {

    /**
     * A larger batch is acquired in parts. Each offset can get a state of its own, and the whole state must fit into
     * one record of {@code __share_group_state}. No group can set a higher limit of locks.
     */
    private static final int MAX_NEW_OFFSETS_OF_BATCH = 10_000;

    private final InFlightRecords records;
    private final DeliveryRules rules;
    private final String memberId;
    private final long deadlineNanos;
    private final int batchSize;
    private final List<StateBatch> acquired = new ArrayList<>(1);
    private long maxRecords;
    private Mode mode;
    private long count;
    private long position;
    private boolean isStopped;

    /** The meaning of the limit of records (KIP-1206). The order is that of the numbers in requests. */
    public enum Mode {
        /** The last batch is acquired whole, unless it is huge. */
        BATCH_OPTIMIZED,
        /** The limit is exact. */
        RECORD_LIMIT
    }

    /**
     * The number of records that a fetch asks for.
     *
     * @param batchSize the number of records from which a run of acquired ones is divided, at the end of a batch
     */
    public record Limit(int maxRecords, int batchSize, Mode mode) {
    }

    /** Begins at the next offset of a share partition. */
    public Acquisition(InFlightRecords records, DeliveryRules rules, String memberId, Limit limit, long nowNanos) {
        this.records = records;
        this.rules = rules;
        this.memberId = memberId;
        this.deadlineNanos = rules.lockDeadlineNanos(nowNanos);
        this.maxRecords = limit.maxRecords;
        this.mode = limit.mode;
        this.batchSize = mode == Mode.RECORD_LIMIT ? Integer.MAX_VALUE : limit.batchSize;
        this.position = records.nextOffset(rules);
    }

    /** Whether no further batch has anything for this fetch. */
    public boolean isComplete() {
        return isStopped || count >= maxRecords || records.nextOffset(position, rules) == InFlightRecords.NONE;
    }

    /**
     * Offers the next batch. Compaction has removed the offsets between the last batch and this one.
     *
     * @return whether a record of it was acquired
     */
    public boolean offer(long baseOffset, long lastOffset) {
        skipTo(baseOffset - 1);
        long countBefore = count;
        long from = records.nextOffset(position, rules);
        while (from <= lastOffset && !isStopped && (count < maxRecords || mode == Mode.BATCH_OPTIMIZED)) {
            from = records.nextOffset(acquireFrom(from, lastOffset), rules);
        }
        position = Math.max(position, lastOffset + 1);
        return count > countBefore;
    }

    /** Archives the offsets up to the end of a batch that no member needs: a marker, or records that were aborted. */
    public void skipTo(long lastOffset) {
        records.skip(position, lastOffset, RecordState.ARCHIVED);
        position = Math.max(position, lastOffset + 1);
    }

    /** Acquires from one range of available offsets, and returns the offset after those that it has dealt with. */
    private long acquireFrom(long from, long batchLastOffset) {
        InFlightRange range = records.rangeAt(from);
        int deliveryCount = range == null ? 0 : range.deliveryCount;
        long last = Math.min(batchLastOffset, range == null ? from + MAX_NEW_OFFSETS_OF_BATCH - 1 : range.lastOffset);
        if (deliveryCount >= rules.deliveryLimit()) {
            // The limit was lowered.
            records.skip(from, last, rules.failedState());
            return last + 1;
        }
        if (!acquired.isEmpty() && !mayJoin(deliveryCount, acquired.get(0).deliveryCount() - 1)) {
            isStopped = true;
            return from;
        }
        if (range != null && acquired.isEmpty() && rules.isSuspect(deliveryCount)) {
            boolean isLastAttempt = deliveryCount + 1 == rules.deliveryLimit();
            maxRecords = Math.min(maxRecords, isLastAttempt ? 1 : Math.max(1, range.cohortSize / 2));
            mode = Mode.RECORD_LIMIT;
        }
        if (mode == Mode.RECORD_LIMIT) {
            last = Math.min(last, from + maxRecords - count - 1);
        }
        records.lock(from, last, memberId, deadlineNanos);
        add(from, last, deliveryCount + 1);
        return last + 1;
    }

    private boolean mayJoin(int deliveryCount, int countOfFirst) {
        return deliveryCount == countOfFirst || !rules.isSuspect(deliveryCount) && !rules.isSuspect(countOfFirst);
    }

    private void add(long firstOffset, long lastOffset, int deliveryCount) {
        count += lastOffset - firstOffset + 1;
        StateBatch previous = acquired.isEmpty() ? null : acquired.get(acquired.size() - 1);
        boolean continues = previous != null && previous.lastOffset() + 1 == firstOffset
                && previous.deliveryCount() == deliveryCount && firstOffset - previous.firstOffset() < batchSize;
        long runFirst = continues ? acquired.remove(acquired.size() - 1).firstOffset() : firstOffset;
        acquired.add(new StateBatch(runFirst, lastOffset, RecordState.ACQUIRED, (short) deliveryCount));
    }

    /** The first offset that was not offered yet. */
    public long position() {
        return position;
    }

    /** Ends the acquisition, and returns the acquired offsets in order. */
    public List<StateBatch> finish() {
        records.compact();
        return acquired;
    }
}
