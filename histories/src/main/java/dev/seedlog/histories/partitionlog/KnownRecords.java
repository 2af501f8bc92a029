package dev.seedlog.histories.partitionlog;

import dev.seedlog.histories.KeyProfile;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the sends and polls of a complete history reveal about a partition's records. Times are expressed as history
 * entry indexes.
 */
public final class KnownRecords {

    private final KeyLog log;

    /**
     * The send of a value.
     *
     * @param endedAt its completion, or -1
     * @param commitFrom the earliest request to commit it, or -1
     */
    public record Origin(long invokedAt, long endedAt, long commitFrom, boolean isRejected, boolean isAborted) {
    }

    KnownRecords(KeyLog log) {
        this.log = log;
    }

    public KeyProfile profile() {
        return log.profile;
    }

    /** The offsets of records that were acknowledged or read. None is certain if faults have exceeded the budget. */
    public NavigableSet<Long> offsets() {
        return log.mayLoseRecords ? Collections.emptyNavigableSet() : log.facts.navigableKeySet();
    }

    /** The value at an offset; null if it is unknown. */
    public @Nullable Long valueAt(long offset) {
        Fact fact = log.mayLoseRecords ? null : log.facts.get(offset);
        return fact == null ? null : fact.sent.value;
    }

    /** The entry that first shows the record at an offset, or -1. */
    public long learntAt(long offset) {
        Fact fact = log.facts.get(offset);
        return fact == null ? -1 : fact.learntAt;
    }

    /** The send of a value; null if it was never sent. */
    public @Nullable Origin origin(long value) {
        Sent sent = log.values.get(value);
        return sent == null || sent.invokedAt < 0 ? null
                : new Origin(sent.invokedAt, sent.endedAt, sent.commitFrom, sent.outcome == Sent.Outcome.REJECTED,
                        sent.outcome == Sent.Outcome.ABORTED);
    }

    /** Whether retention or DeleteRecords may have permanently removed an offset before an entry. */
    public boolean mayBeDeleted(long offset, long index) {
        long listedStart = log.startListedFrom > index ? log.highestListedStart : Long.MAX_VALUE;
        // The final reads say nothing about records that were deleted after they had read them.
        long highestStart = log.durability.precedesFinalReads(index) ? log.durability.highestStart(index)
                : Math.min(log.highestStart(index), log.highestObservedStart);
        return offset < Math.min(listedStart, highestStart);
    }

    /** Whether retention or DeleteRecords may have removed an offset before an entry, even if it reappeared later. */
    public boolean isDeletable(long offset, long index) {
        return offset < Math.min(log.highestStart(index), log.highestObservedStart);
    }

    /** Whether an operator had discarded an offset before an entry. */
    public boolean isDiscarded(long offset, long index) {
        return log.isDiscarded(offset, index);
    }

    /** Whether compaction may have removed the record at an offset before an entry. */
    public boolean mayBeCompacted(long offset, long index) {
        Fact fact = log.facts.get(offset);
        return log.profile.cleanup().compacts() && (fact == null || fact.keptUntil < index);
    }

    /**
     * Whether a sent value that no consumer has read may have been deleted, discarded or superseded.
     *
     * @param offset the offset in the produce response, or -1
     */
    public boolean mayBeRemoved(long value, long offset) {
        Sent sent = log.value(value);
        long minOffset = Math.max(offset, sent.behind == null ? 0 : sent.behind.offset + 1);
        long maxOffset = offset < 0 ? Long.MAX_VALUE : offset;
        if (minOffset < Math.min(log.durability.highestStart(Long.MAX_VALUE), log.highestObservedStart)
                || log.discards.stream().anyMatch(range -> range.from() <= maxOffset && minOffset < range.to())) {
            return true;
        }
        return log.profile.cleanup().compacts() && mayBeCompactedAway(sent, minOffset);
    }

    private boolean mayBeCompactedAway(Sent sent, long minOffset) {
        if (sent.recordKey == null || (sent.isTombstone && minOffset < log.tombstonesExpiredBelow)) {
            return true;
        }
        Set<Sent> older = log.facts.headMap(minOffset).values().stream().map(fact -> fact.sent).filter(Sent::isUnique)
                .collect(Collectors.toSet());
        return log.values.values().stream()
                .filter(other -> other.outcome != Sent.Outcome.REJECTED && other.outcome != Sent.Outcome.ABORTED)
                .anyMatch(other -> other != sent && sent.recordKey.equals(other.recordKey) && !older.contains(other));
    }

    /** Whether any record may have been deleted or compacted. */
    public boolean mayBeMissingRecords() {
        return log.mayRemove();
    }

    /** Whether a record was sent after a transaction on this partition had been aborted. */
    public boolean isSentAfterAbort(Origin origin) {
        return log.firstAbortAt < origin.invokedAt();
    }
}
