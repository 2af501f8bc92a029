package dev.seedlog.share;

import dev.seedlog.base.Invariant;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the delivery state of a share partition's in-flight records. A consumer group needs only one offset per
 * partition, but share group members finish their records in any order, so the partition leader keeps per-record state
 * for a sliding window of offsets:
 *
 * <pre>
 *    done | 7         8..9           10..12      13                | not delivered yet
 *         | ACQUIRED  ACKNOWLEDGED   AVAILABLE   ACQUIRED          |
 *         | by A                     1 delivery  by B, 2 deliveries|
 *         ^ start offset                                           ^ end offset
 * </pre>
 *
 * <p>An {@link Acquisition} locks records for a member and increments their delivery counts. The member then accepts,
 * releases or rejects each record. An expired lock counts as a release. A released record that has reached the delivery
 * count limit is archived. The start offset advances past records that are done (acknowledged or archived). The window
 * has a maximum length, which keeps the state small but means that one slow record eventually stalls the partition.
 *
 * <p>Every delivery state change except acquiring a lock is persisted. A change takes effect in memory immediately and
 * gets a sequence number. The caller persists the {@link #unwritten} changes, one write at a time, and confirms an
 * acknowledgement to the member once the corresponding change is {@link #written}. Changes are never rolled back: if a
 * write is fenced, the caller discards this object and reloads the state. In Kafka, rollbacks have raced with timeouts
 * and with changes to the log start offset (KAFKA-19476).
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A record has at most one lock, and a record that is done stays done.
 *   <li>A record is acquired again only after its release has been persisted, so a leader change loses at most one
 *       increment of the record's delivery count.
 *   <li>New records are acquired only within {@code maxLocks} of the persisted start offset, or up to the end of a
 *       batch that starts within that distance.
 * </ul>
 */
public final class InFlightRecords {

    /** There is no such offset or deadline. */
    public static final long NONE = Long.MAX_VALUE;

    private final OffsetRanges ranges;
    private long lastChange;
    private long writtenChange;
    private long writtenStartOffset;

    /**
     * A write to the share coordinator that covers all changes up to and including the number {@code change}.
     *
     * @param deliveryCompleteCount the number of records from the start offset on that are done
     */
    public record Write(long change, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
    }

    /**
     * A range of records that is waiting to be written to the dead-letter topic.
     *
     * @param isRejected whether a member has rejected them; otherwise they have reached the delivery limit
     */
    public record DeadLetters(long firstOffset, long lastOffset, int deliveryCount, boolean isRejected,
            LockHolder holder) {
    }

    /** Continues with a stored state. Offsets between its batches had only locks, so they are available. */
    public InFlightRecords(long startOffset, List<StateBatch> stored) {
        ranges = new OffsetRanges(startOffset);
        writtenStartOffset = startOffset;
        for (StateBatch batch : StateBatch.merge(stored, List.of(), startOffset)) {
            InFlightRange range = ranges.exactly(batch.firstOffset(), batch.lastOffset()).get(0);
            range.state = batch.state();
            range.deliveryCount = batch.deliveryCount();
        }
        estimateCohorts();
        compact();
        lastChange = startOffset() > startOffset ? 1 : 0;
    }

    /** Cohorts are not persisted, so available records with equal delivery counts are assumed to form one cohort. */
    private void estimateCohorts() {
        Map<Integer, Long> sizes = new TreeMap<>();
        for (InFlightRange range : ranges.all()) {
            if (range.state == RecordState.AVAILABLE) {
                sizes.merge(range.deliveryCount, range.size(), Long::sum);
            }
        }
        ranges.all().forEach(range -> range.cohortSize = sizes.getOrDefault(range.deliveryCount, 0L));
    }

    /** Notes that these batches, with {@code count} records in total, are delivered together. */
    void setCohort(List<StateBatch> batches, long count) {
        for (StateBatch batch : batches) {
            for (InFlightRange range : ranges.exactly(batch.firstOffset(), batch.lastOffset())) {
                range.cohortSize = count;
            }
        }
    }

    /** All records below this offset are done. */
    public long startOffset() {
        return ranges.startOffset();
    }

    /** No record from this offset on was delivered. */
    public long endOffset() {
        return ranges.endOffset();
    }

    /** The start offset that the share coordinator has confirmed. */
    public long writtenStartOffset() {
        return writtenStartOffset;
    }

    /** The number of ranges with a state of their own, which decides the memory. */
    public int rangeCount() {
        return ranges.all().size();
    }

    /** The first offset that a member can acquire, if the log has it; {@link #NONE} if the window is full. */
    public long nextOffset(DeliveryRules rules) {
        return nextOffset(startOffset(), rules);
    }

    /** Like {@link #nextOffset(DeliveryRules)}, but not below {@code from}. */
    long nextOffset(long from, DeliveryRules rules) {
        for (InFlightRange range : ranges.from(from)) {
            if (range.state == RecordState.AVAILABLE && range.change <= writtenChange) {
                return Math.max(from, range.firstOffset);
            }
        }
        return endOffset() < windowEnd(rules) ? Math.max(from, endOffset()) : NONE;
    }

    /** The first offset that is too far from the stored start. */
    long windowEnd(DeliveryRules rules) {
        return writtenStartOffset + Math.min(rules.maxLocks(), NONE - writtenStartOffset);
    }

    /** The range that contains an offset; null beyond the end. */
    @Nullable InFlightRange rangeAt(long offset) {
        return offset < endOffset() ? ranges.from(offset).get(0) : null;
    }

    /** Locks available offsets. */
    void lock(long firstOffset, long lastOffset, String memberId, LockHolder holder, long deadlineNanos) {
        for (InFlightRange range : ranges.exactly(firstOffset, lastOffset)) {
            // An acquisition selects available offsets and locks them in the same event loop iteration.
            Invariant.check(range.state == RecordState.AVAILABLE, "share-one-lock",
                    "attempted to lock a record that is not available");
            assert isWritten(range.change) : "a record is acquired before its release was persisted";
            range.state = RecordState.ACQUIRED;
            range.deliveryCount++;
            range.memberId = memberId;
            range.deadlineNanos = deadlineNanos;
            range.holder = holder;
        }
    }

    /** Gives the available ones of these offsets another state, without a delivery. */
    void skip(long firstOffset, long lastOffset, RecordState state) {
        for (InFlightRange range : ranges.exactly(firstOffset, lastOffset)) {
            if (range.state == RecordState.AVAILABLE) {
                change(range, state);
            }
        }
    }

    /**
     * Applies all acknowledgements of a member, or none. Those below the start offset have no effect.
     *
     * @param acknowledgements in the order of their offsets
     * @throws RejectedException if the member does not hold each record, or may not renew a lock
     */
    public void acknowledge(String memberId, List<Acknowledgement> acknowledgements, DeliveryRules rules,
            long nowNanos) {
        long previousLast = -1;
        for (Acknowledgement each : acknowledgements) {
            if (each.lastOffset() >= startOffset()) {
                requireHeld(memberId, each, previousLast, rules);
                previousLast = each.lastOffset();
            }
        }
        for (Acknowledgement each : acknowledgements) {
            for (InFlightRange range : ranges.exactly(each.firstOffset(), each.lastOffset())) {
                switch (each.type()) {
                    case GAP -> change(range, RecordState.ARCHIVED);
                    case ACCEPT -> change(range, RecordState.ACKNOWLEDGED);
                    case RELEASE -> release(range, rules);
                    case REJECT -> change(range, rules.failedState());
                    case RENEW -> range.deadlineNanos = rules.lockDeadlineNanos(nowNanos);
                }
                range.isRejected = each.type() == AcknowledgeType.REJECT;
            }
        }
        compact();
    }

    private void requireHeld(String memberId, Acknowledgement each, long previousLast, DeliveryRules rules) {
        if (each.lastOffset() >= endOffset()) {
            throw new RejectedException(rangeCount() == 0 ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST,
                    "Offset " + each.lastOffset() + " was not acquired.");
        } else if (previousLast >= 0 && each.firstOffset() <= previousLast) {
            throw invalidState("Offset " + previousLast + " is acknowledged twice.");
        } else if (each.type() == AcknowledgeType.RENEW && !rules.mayRenew()) {
            throw invalidState("Renewing acquisition locks is not enabled for the group.");
        }
        for (InFlightRange range : ranges.from(each.firstOffset())) {
            if (range.firstOffset > each.lastOffset()) {
                break;
            } else if (!memberId.equals(range.memberId)) {
                throw invalidState("The member does not hold the lock of offset "
                        + Math.max(range.firstOffset, each.firstOffset()) + ". The lock may have expired.");
            }
        }
    }

    private static RejectedException invalidState(String message) {
        return new RejectedException(ErrorCode.INVALID_RECORD_STATE, message);
    }

    /** Releases the records of a member whose session has ended. Their deliveries count (KAFKA-19972). */
    public void releaseAll(String memberId, DeliveryRules rules) {
        releaseIf(range -> memberId.equals(range.memberId), rules);
    }

    /** Releases the records whose locks have expired, and returns their number. */
    public long expireLocks(long nowNanos, DeliveryRules rules) {
        return releaseIf(range -> range.deadlineNanos <= nowNanos, rules);
    }

    private long releaseIf(Predicate<InFlightRange> isReleased, DeliveryRules rules) {
        long count = 0;
        for (InFlightRange range : ranges.all()) {
            if (range.state == RecordState.ACQUIRED && isReleased.test(range)) {
                release(range, rules);
                count += range.size();
            }
        }
        compact();
        return count;
    }

    private void release(InFlightRange range, DeliveryRules rules) {
        change(range, range.deliveryCount < rules.deliveryLimit() ? RecordState.AVAILABLE : rules.failedState());
    }

    /** The time at which the first lock expires, or {@link #NONE}. */
    public long nextDeadlineNanos() {
        long deadlineNanos = NONE;
        for (InFlightRange range : ranges.all()) {
            if (range.state == RecordState.ACQUIRED) {
                deadlineNanos = Math.min(deadlineNanos, range.deadlineNanos);
            }
        }
        return deadlineNanos;
    }

    /** Archives the records that the log has deleted, also locked ones. Dead letters are still written. */
    public void archiveBelow(long logStartOffset) {
        for (InFlightRange range : ranges.exactly(startOffset(), logStartOffset - 1)) {
            if (range.state == RecordState.AVAILABLE || range.state == RecordState.ACQUIRED) {
                change(range, RecordState.ARCHIVED);
            }
        }
        compact();
    }

    /** The first range that is stored as ARCHIVING, if any, and all later such ranges with the same lock holder. */
    public List<DeadLetters> nextDeadLetters(DeliveryRules rules) {
        List<DeadLetters> found = new ArrayList<>(0);
        for (InFlightRange range : ranges.all()) {
            if (range.state == RecordState.ARCHIVING && range.change <= writtenChange
                    && (found.isEmpty() || found.get(0).holder.equals(range.holder))) {
                // The stored state has no cause.
                found.add(new DeadLetters(range.firstOffset, range.lastOffset, range.deliveryCount,
                        range.isRejected || range.deliveryCount < rules.deliveryLimit(), range.holder));
            }
        }
        return found;
    }

    /** Archives the ranges from {@link #nextDeadLetters} up to and including an offset. */
    public void archiveDeadLetters(List<DeadLetters> letters, long lastOffset) {
        for (DeadLetters each : letters) {
            ranges.exactly(each.firstOffset, Math.min(each.lastOffset, lastOffset))
                    .forEach(range -> change(range, RecordState.ARCHIVED));
        }
        compact();
    }

    /** The estimated memory of the lock holders' names. Consecutive ranges usually refer to the same object. */
    public long holderBytes() {
        long bytes = 0;
        LockHolder previous = LockHolder.UNKNOWN;
        for (InFlightRange range : ranges.all()) {
            if (range.holder != previous && range.holder != LockHolder.UNKNOWN) {
                previous = range.holder;
                bytes += previous.sizeBytes();
            }
        }
        return bytes;
    }

    private void change(InFlightRange range, RecordState state) {
        assert !range.state.isFinal() || range.state == state : "a record that is done stays done";
        range.state = state;
        range.memberId = null;
        range.holder = state.isFinal() ? LockHolder.UNKNOWN : range.holder;
        range.change = ++lastChange;
    }

    void compact() {
        ranges.compact(writtenChange);
    }

    /** The number of the last change. */
    public long lastChange() {
        return lastChange;
    }

    /** Whether the change with this number is stored. */
    public boolean isWritten(long change) {
        return change <= writtenChange;
    }

    /** The number of records from the start offset on that are done. */
    public long deliveryCompleteCount() {
        long count = 0;
        for (InFlightRange range : ranges.all()) {
            count += range.state.isFinal() ? range.size() : 0;
        }
        return count;
    }

    /** All changes that are not stored yet. */
    public Write unwritten() {
        List<StateBatch> batches = new ArrayList<>(0);
        for (InFlightRange range : ranges.all()) {
            if (range.change > writtenChange) {
                batches.add(range.toBatch());
            }
        }
        return new Write(lastChange, startOffset(), (int) Math.min(Integer.MAX_VALUE, deliveryCompleteCount()),
                batches);
    }

    /** Frees the memory of all ranges. No record may be acquired or acknowledged afterwards. */
    public void discard() {
        ranges.clear();
    }

    /** The share coordinator has stored a write. */
    public void written(Write write) {
        assert writtenChange <= write.change && write.change <= lastChange : "writes complete in order";
        assert write.startOffset <= startOffset() : "the start offset never decreases";
        writtenChange = write.change;
        writtenStartOffset = write.startOffset;
        compact();
    }
}
