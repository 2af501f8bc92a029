package dev.seedlog.histories.partitionlog;

import dev.seedlog.histories.partitionlog.Sent.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the records that compaction must have kept. Compaction removes a record only if a newer one has the same record
 * key, so the record exists at least until that one is sent. Records of aborted transactions do not count. If it is
 * unknown which record is newer, compaction is assumed to be right: a record without a known offset, or one that may
 * have been appended again, may be after all others.
 */
final class KeptRecords {

    private KeptRecords() {
    }

    /** Sets {@link Fact#keptUntil} of each record. */
    static void find(KeyLog log) {
        Map<Long, Long> newerSentAt = new HashMap<>();
        Set<Sent> placed = log.facts.values().stream().map(fact -> fact.sent).filter(Sent::isUnique)
                .collect(Collectors.toSet());
        for (Sent sent : log.values.values()) {
            if (!placed.contains(sent) && sent.outcome != Outcome.REFUSED && sent.outcome != Outcome.ABORTED) {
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
                fact.keptUntil = mayBeAborted ? -1 : newerSentAt.getOrDefault(sent.recordKey, Long.MAX_VALUE);
                newerSentAt.merge(sent.recordKey, sent.invokedAt, Math::min);
            }
        }
    }
}
