package dev.seedlog.histories.partitionlog;

import static java.util.Objects.requireNonNull;

import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.partitionlog.Sent.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds lost records: records that were acknowledged or read, and are missing at the end without having been deleted or
 * compacted. The final reads of a run provide the best evidence.
 */
final class Durability {

    private final KeyLog log;
    /** The offsets that the final reads covered, from the log start offset on. */
    private long from = Long.MAX_VALUE;
    private long to = -1;
    /** The invocation of the first final read. All records that were known before must be found. */
    private long firstInvokedAt = Long.MAX_VALUE;
    private long lastIndex = -1;
    /** The position after the last reset, if the oldest records were deleted during the final reads. */
    private long resetTo = -1;
    /** The end offset that the last lookup returned, or -1. Final reads that stop before this offset are unfinished. */
    private long listedEnd = -1;

    Durability(KeyLog log) {
        this.log = log;
    }

    /** Adds the offsets of a final poll. */
    void readAtLast(long position, long nextPosition, long invokedAt, long index) {
        resetTo = to >= 0 && position > to ? position : resetTo;
        from = Math.min(from, position);
        to = Math.max(to, nextPosition);
        firstInvokedAt = Math.min(firstInvokedAt, invokedAt);
        lastIndex = index;
    }

    /** Adds the result of an end offset lookup. */
    void endListed(long offset) {
        listedEnd = offset;
    }

    /** Whether the final reads, if there are any, began after an entry. */
    boolean precedesFinalReads(long index) {
        return index < firstInvokedAt;
    }

    /** The largest possible log start offset at an entry. Records that the final reads return were not deleted. */
    long highestStart(long index) {
        return Math.min(log.highestStart(index), Math.max(from, resetTo));
    }

    /**
     * Sets {@link Fact#keptUntil}: compaction keeps a record at least until a newer one with its record key is sent.
     * Aborted records do not count. A record without a known offset, or one that may have been appended again, may be
     * newer than all others. A tombstone may also expire.
     */
    void allowCompaction() {
        Map<Long, Long> newerSentAt = new HashMap<>();
        Set<Sent> placed = log.facts.values().stream().map(fact -> fact.sent).filter(Sent::isUnique)
                .collect(Collectors.toSet());
        for (Sent sent : log.values.values()) {
            if (!placed.contains(sent) && sent.outcome != Outcome.REJECTED && sent.outcome != Outcome.ABORTED) {
                newerSentAt.merge(sent.recordKey, sent.invokedAt, Math::min);
            }
        }
        for (Fact fact : log.facts.descendingMap().values()) {
            Sent sent = fact.sent;
            // Without a response, only a read shows the record. With read_uncommitted, it may still be aborted.
            boolean mayBeAborted = (sent.outcome == Outcome.PENDING || sent.outcome == Outcome.UNKNOWN)
                    && log.profile.transactional() && !log.profile.readCommitted();
            if (sent.recordKey == null || sent.outcome == Outcome.ABORTED) {
                fact.keptUntil = -1;
            } else {
                boolean mayHaveExpired = sent.isTombstone && fact.offset < log.tombstonesExpiredBelow;
                fact.keptUntil = mayBeAborted || mayHaveExpired ? -1
                        : newerSentAt.getOrDefault(sent.recordKey, Long.MAX_VALUE);
                newerSentAt.merge(sent.recordKey, sent.invokedAt, Math::min);
            }
        }
    }

    void check() {
        if (to >= 0) {
            log.facts.tailMap(highestStart(lastIndex)).values().forEach(this::compareWithFinalReads);
        } else if (log.isShared) {
            return;
        } else if (!log.mayRemove()) {
            compareWithPolls();
        }
        for (Sent sent : log.values.values()) {
            if (sent.unplaced && sent.lastReadAt < 0 && sent.endedAt < firstInvokedAt && !log.mayRemove()) {
                log.report(Anomaly.UNSEEN, "value " + sent.value + " was acknowledged and never read", sent.invokedAt,
                        sent.endedAt);
            }
        }
    }

    private void compareWithFinalReads(Fact fact) {
        log.reachedIf(HistorySituation.DURABLE_RECORD_DUE,
                fact.sent.outcome == Outcome.ACKNOWLEDGED
                        && fact.keptUntil > lastIndex
                        && fact.learntAt < firstInvokedAt);
        // An expired tombstone leaves a gap, but compaction never lowers the log end offset.
        boolean isDue = fact.keptUntil > lastIndex || (fact.sent.isTombstone && fact.offset >= to);
        if (fact.atLast || !isDue || fact.learntAt >= firstInvokedAt) {
            return;
        }
        if (to <= fact.offset && fact.offset < listedEnd) {
            log.report(Anomaly.UNSEEN, fact, fact + " was not read: the final read stopped at offset " + to
                    + ", but the log ends at " + listedEnd, fact.sent.invokedAt, fact.learntAt, lastIndex);
            return;
        }
        String why = "the final read did not return it";
        if (fact.offset < from) {
            why = "the log begins at " + from;
        } else if (fact.offset >= to) {
            why = "the log ends at " + Math.max(to, listedEnd);
        }
        log.report(Anomaly.LOST_WRITE, fact, fact + " is lost: " + why, fact.sent.invokedAt, fact.learntAt, lastIndex);
    }

    /** Without final reads, all records before the last one that was read must have been read as well. */
    private void compareWithPolls() {
        Fact lastRead = log.facts.descendingMap().values().stream().filter(fact -> fact.polled).findFirst()
                .orElse(null);
        long end = lastRead == null ? -1 : lastRead.offset;
        log.facts.headMap(end).values().stream().filter(fact -> !fact.polled)
                .forEach(fact -> log.report(Anomaly.LOST_WRITE, fact,
                        fact + " was acknowledged and never read, though offset " + end
                                + " was",
                        fact.sent.invokedAt, fact.learntAt, requireNonNull(lastRead).learntAt));
        List<Fact> unseen = List.copyOf(log.facts.tailMap(end, false).values());
        if (!unseen.isEmpty()) {
            log.report(Anomaly.UNSEEN, unseen.size() + " acknowledged values were never read; the first one is "
                    + unseen.get(0), unseen.get(0).sent.invokedAt, unseen.get(0).learntAt);
        }
    }
}
