package dev.seedlog.histories.partitionlog;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.OffsetRange;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import dev.seedlog.histories.partitionlog.KeyLog.Gap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Checks that a consumer's polls neither move backwards nor skip records. Skipped offsets are stored as gaps, because
 * only the end of the history shows whether they had records.
 */
final class PollCheck {

    private final IntFunction<KeyLog> logs;
    private final Map<Integer, Position> positions = new HashMap<>();
    /** Whether a consumer group decides on partitions and positions. */
    private boolean subscribed;

    /** A consumer's next offset in a partition, and the history entry that established it. */
    private record Position(long next, long by) {
    }

    PollCheck(IntFunction<KeyLog> logs) {
        this.logs = logs;
    }

    /** The assignment has changed. The consumer keeps its positions in the partitions that it still has. */
    void assigned(Op op) {
        if (op.type() == OpType.OK && op.value() instanceof OpValue.Numbers keys) {
            subscribed = op.f().equals(F.SUBSCRIBE);
            Set<Long> kept = op.extras().flag(Extras.SEEK_TO_BEGINNING) ? Set.of() : new HashSet<>(keys.values());
            positions.keySet().removeIf(key -> !kept.contains((long) key));
        }
    }

    /** Checks the response to a poll. */
    void polled(Op op, long invokedAt, List<Polled> response) {
        for (Object event : op.extras().get(Extras.REBALANCE_LOG) instanceof List<?> events ? events : List.of()) {
            if (event instanceof Map<?, ?> map && map.get(new Keyword("keys")) instanceof List<?> keys) {
                positions.keySet().removeIf(key -> keys.contains((long) key));
            }
        }
        Map<Integer, OffsetRange> ranges = op.extras().ranges(Extras.POSITIONS);
        for (Polled polled : response) {
            learn(op, invokedAt, polled);
            follow(op, invokedAt, polled.key(), ranges.getOrDefault(polled.key(), OffsetRange.NONE),
                    Arrays.stream(polled.offsets()).filter(offset -> offset >= 0).toArray());
            ranges.remove(polled.key());
        }
        // A position may advance without visible records, over transaction markers and aborted records.
        ranges.forEach((key, range) -> follow(op, invokedAt, key, range, new long[0]));
    }

    /** Adds the returned records to the known ones. A transaction must not read its own. */
    private void learn(Op op, long invokedAt, Polled polled) {
        KeyLog log = logs.apply(polled.key());
        for (int i = 0; i < polled.size(); i++) {
            Sent sent = log.value(polled.values()[i]);
            sent.firstReadAt = sent.firstReadAt < 0 ? op.index() : sent.firstReadAt;
            sent.lastReadAt = sent.invokedAt < 0 ? -1 : op.index();
            log.lastPolledSendAt = Math.max(log.lastPolledSendAt, sent.invokedAt);
            if (sent.invokedAt == invokedAt && log.profile.readCommitted()) {
                log.report(Anomaly.PRECOMMITTED_READ, "value " + sent.value
                        + " was read by the operation that sends it", op.index());
            }
            if (polled.offsets()[i] >= 0) {
                log.learn(polled.offsets()[i], sent, true, op.extras().flag(Extras.FINAL), op.index());
            }
        }
    }

    /** Follows the position from the end of the last poll over the returned offsets to the end of this poll. */
    private void follow(Op op, long invokedAt, int key, OffsetRange range, long[] offsets) {
        if (op.type() != OpType.OK) {
            return;
        }
        KeyLog log = logs.apply(key);
        // A consumer that does not report its positions may have reset them to the log start offset.
        long start = range.from() >= 0 ? 0 : log.highestStart(op.index());
        long from = range.from() >= 0 || offsets.length == 0 ? range.from() : offsets[0];
        Position last = positions.get(key);
        if (from >= 0 && last != null && !subscribed && !log.mayLoseRecords) {
            log.reachedIf(HistorySituation.POLL_CONTINUED, offsets.length > 1);
            checkForward(log, Anomaly.NONMONOTONIC_POLL, last, from, op);
            skipped(log, new Gap(Anomaly.POLL_SKIP, Math.max(start, last.next), from, last.by, op.index()));
        }
        long shown = from;
        for (long offset : offsets) {
            checkForward(log, shown == range.from() ? Anomaly.NONMONOTONIC_POLL : Anomaly.INT_NONMONOTONIC_POLL,
                    new Position(shown, op.index()), offset, op);
            skipped(log, new Gap(Anomaly.INT_POLL_SKIP, Math.max(start, shown), offset, op.index(), op.index()));
            shown = Math.max(shown, offset + 1);
        }
        long next = range.to() >= 0 ? range.to() : shown;
        if (next >= 0) {
            skipped(log, new Gap(Anomaly.POLL_SKIP, shown, next, op.index(), op.index()));
            // If the reported position is before the last returned record, the next poll returns records again.
            positions.put(key, new Position(Math.max(next, shown), op.index()));
            log.readable(next, op.index());
        }
        if (op.extras().flag(Extras.FINAL) && from >= 0) {
            log.durability.readAtLast(from, next, invokedAt, op.index());
        }
    }

    private static void checkForward(KeyLog log, String anomaly, Position at, long offset, Op op) {
        if (offset < at.next) {
            log.report(anomaly, "a consumer was at offset " + at.next + " and continued at " + offset, at.by,
                    op.index());
        }
    }

    private static void skipped(KeyLog log, Gap gap) {
        if (gap.from() < gap.to()) {
            log.gaps.add(gap);
        }
    }

    /** Checks a poll that failed with OFFSET_OUT_OF_RANGE. */
    void outOfRange(Op op) {
        op.extras().ranges(Extras.POSITIONS).forEach((key, range) -> {
            KeyLog log = logs.apply(key);
            Position at = positions.remove(key);
            log.reachedIf(HistorySituation.POSITION_OUT_OF_RANGE,
                    at != null && at.next == range.from() && !log.mayLoseRecords);
            if (at != null && at.next == range.from() && at.next >= log.highestStart(op.index())
                    && !log.mayLoseRecords) {
                log.report(Anomaly.OFFSET_OUT_OF_RANGE, "a consumer was at offset " + at.next
                        + ", which the log had, and got an out-of-range error", at.by, op.index());
            }
        });
    }
}
