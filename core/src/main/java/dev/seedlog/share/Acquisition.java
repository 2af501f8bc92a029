package dev.seedlog.share;

import java.util.ArrayList;
import java.util.List;

/**
 * Acquires (locks) records from one share partition for one ShareFetch. The caller reads the log starting at
 * {@link InFlightRecords#nextOffset}, and offers one batch at a time until the acquisition is complete.
 *
 * <p>A poison record crashes every consumer that receives it, so the records delivered along with it would also exhaust
 * their delivery attempts. To isolate a poison record, records with a high delivery count are acquired separately from
 * other records, in sets that halve in size with each attempt. The last attempt delivers a single record.
 */
public final class Acquisition {

    /**
     * A larger batch is acquired in parts, because each offset may get its own state and the entire state must fit into
     * one {@code __share_group_state} record. No group can configure a record lock limit above this value.
     */
    private static final int MAX_NEW_OFFSETS_OF_BATCH = 10_000;

    private final InFlightRecords records;
    private final DeliveryRules rules;
    private final String memberId;
    private final LockHolder holder;
    private final long deadlineNanos;
    private final int batchSize;
    private final List<StateBatch> acquired = new ArrayList<>(1);
    private long maxRecords;
    private Mode mode;
    private long count;
    private long position;
    private boolean isStopped;

    /** How strictly the record limit of a fetch applies (KIP-1206). The ordinals match the ids used in requests. */
    public enum Mode {
        /** The last batch is acquired in full even if that exceeds the limit, unless the batch is very large. */
        BATCH_OPTIMIZED,
        /** The limit is exact. */
        RECORD_LIMIT
    }

    /**
     * The number of records that a fetch asks for.
     *
     * @param batchSize once a range of acquired records reaches this size, it is split at the next batch boundary
     */
    public record Limit(int maxRecords, int batchSize, Mode mode) {
    }

    /** Starts at the share partition's first available offset. */
    public Acquisition(InFlightRecords records, DeliveryRules rules, String memberId, LockHolder holder, Limit limit,
            long nowNanos) {
        this.records = records;
        this.rules = rules;
        this.memberId = memberId;
        this.holder = holder;
        this.deadlineNanos = rules.lockDeadlineNanos(nowNanos);
        this.maxRecords = limit.maxRecords;
        this.mode = limit.mode;
        this.batchSize = mode == Mode.RECORD_LIMIT ? Integer.MAX_VALUE : limit.batchSize;
        this.position = records.nextOffset(rules);
    }

    /** Whether this fetch can acquire nothing from later batches. */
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
        records.lock(from, last, memberId, holder, deadlineNanos);
        add(from, last, deliveryCount + 1);
        return last + 1;
    }

    private boolean mayJoin(int deliveryCount, int countOfFirst) {
        return deliveryCount == countOfFirst || (!rules.isSuspect(deliveryCount) && !rules.isSuspect(countOfFirst));
    }

    private void add(long firstOffset, long lastOffset, int deliveryCount) {
        count += lastOffset - firstOffset + 1;
        StateBatch previous = acquired.isEmpty() ? null : acquired.getLast();
        boolean continues = previous != null && previous.lastOffset() + 1 == firstOffset
                && previous.deliveryCount() == deliveryCount && firstOffset - previous.firstOffset() < batchSize;
        long runFirst = continues ? acquired.removeLast().firstOffset() : firstOffset;
        acquired.add(new StateBatch(runFirst, lastOffset, RecordState.ACQUIRED, (short) deliveryCount));
    }

    /** The first offset that was not offered yet. */
    public long position() {
        return position;
    }

    /** Ends the acquisition, and returns the acquired offsets in order. */
    public List<StateBatch> finish() {
        records.setCohort(acquired, count);
        records.compact();
        return acquired;
    }
}
