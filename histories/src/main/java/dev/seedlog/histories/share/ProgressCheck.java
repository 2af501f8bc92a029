package dev.seedlog.histories.share;

import dev.seedlog.histories.Finding;
import dev.seedlog.histories.HistoryExcuse;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.share.SharePartitionHistory.Reset;
import dev.seedlog.histories.share.SharePartitionHistory.Start;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a share partition's start offset. The start offset must never decrease, may advance only past finished
 * records, and no record below it may be delivered. The checks start over after an offset reset.
 */
final class ProgressCheck {

    private final Evidence evidence;
    private final SharePartitionHistory partition;
    /** The offsets of all known records. */
    private final NavigableSet<Long> offsets;
    /** The known start offsets, by the entry that shows them. */
    private final TreeMap<Long, Start> known = new TreeMap<>();
    /** The last successful reset before the response that is being checked. */
    private @Nullable Reset lastReset;
    /** The offset below which records are checked, or were never the group's to deliver. */
    private long checkedBelow;
    private boolean isDrained;

    ProgressCheck(Evidence evidence) {
        this.evidence = evidence;
        this.partition = evidence.partition();
        offsets = new TreeSet<>(evidence.log().offsets());
        partition.records.forEach((offset, life) -> {
            if (!life.deliveries().isEmpty()) {
                offsets.add(offset);
            }
        });
        checkedBelow = firstOffset(null);
    }

    /** Returns whether a final response shows the end of the partition. */
    boolean check() {
        partition.resets.stream().filter(reset -> isCertain(reset) && reset.offset() >= 0).forEach(
                reset -> known.put(reset.call().to(), new Start(reset.call().end(), reset.offset(), -1, false)));
        partition.starts.stream().filter(start -> start.offset() >= 0)
                .forEach(start -> known.put(start.call().to(), start));
        partition.records.forEach(
                (offset, life) -> life.deliveries().forEach(delivery -> checkDelivery(offset, delivery.call())));
        for (Start start : partition.starts) {
            checkOrder(start);
            checkRecords(start);
            isDrained |= start.isFinal();
        }
        return isDrained;
    }

    /** Whether the start offset after a reset is the offset of that reset. */
    private boolean isCertain(Reset reset) {
        return reset.isAcknowledged() && partition.resets.stream()
                .noneMatch(other -> other != reset && other.call().overlaps(reset.call().from(), reset.call().to()));
    }

    /** The last start offset that an operation must see, if it is above an offset. */
    private @Nullable Start startAbove(long offset, Call call) {
        Map.Entry<Long, Start> last = known.lowerEntry(call.from());
        return last != null && last.getValue().offset() > offset && evidence.mustSee(call, last.getValue().call())
                ? last.getValue() : null;
    }

    private void checkDelivery(long offset, Call fetch) {
        evidence.reachedIf(HistorySituation.DELIVERED_AFTER_RELOAD, isReloadedSinceProgress(fetch));
        Start start = startAbove(offset, fetch);
        if (start != null) {
            evidence.report(ShareAnomaly.REDELIVERED, offset,
                    "offset " + offset + " was delivered after the start offset had reached " + start.offset(),
                    start.call().to(), fetch.to());
        }
    }

    private void checkOrder(Start start) {
        evidence.reachedIf(HistorySituation.START_LISTED_AFTER_RELOAD, isReloadedSinceProgress(start.call()));
        Start before = startAbove(start.offset(), start.call());
        if (before != null) {
            evidence.report(ShareAnomaly.NONMONOTONIC_START, before.offset(),
                    "the start offset went back from " + before.offset() + " to " + start.offset(), before.call().to(),
                    start.call().to());
        }
    }

    private void checkRecords(Start start) {
        Call call = start.call();
        List<Reset> earlier = partition.resets.stream().filter(reset -> reset.call().from() < call.to()).toList();
        Reset reset = earlier.isEmpty() ? null : earlier.getLast();
        if (reset != null && !evidence.mustSee(call, reset.call().end())) {
            return;
        }
        if (reset != lastReset) {
            lastReset = reset;
            checkedBelow = firstOffset(reset);
        }
        long since = reset == null || !isCertain(reset) ? -1 : reset.call().from();
        boolean hasUnfinished = false;
        for (long offset : offsets.tailSet(checkedBelow, true)) {
            boolean isPassed = offset < start.offset();
            evidence.reachedIf(HistorySituation.START_PASSED_REDELIVERY,
                    isPassed && partition.at(offset).deliveries().size() > 1);
            if (!isPassed && !start.isFinal()) {
                break;
            } else if (!evidence.mayBeFinished(offset, since, call.to())) {
                hasUnfinished = true;
                reportUnfinished(offset, start, isPassed);
            }
        }
        checkedBelow = Math.max(checkedBelow, start.offset());
        evidence.reachedIf(HistorySituation.SHARE_PARTITION_DRAINED,
                start.isFinal() && !offsets.isEmpty() && !evidence.log().mayBeMissingRecords());
        // If the log's start has advanced the start offset, the broker persists that only with the next
        // acknowledgement.
        if (start.isFinal() && start.lag() > 0 && !hasUnfinished && !evidence.log().mayBeMissingRecords()) {
            evidence.report(ShareAnomaly.LAG, Finding.NO_OFFSET, "the lag is " + start.lag() + " at the end",
                    call.to());
        }
    }

    private void reportUnfinished(long offset, Start start, boolean isPassed) {
        long learntAt = evidence.log().learntAt(offset);
        if (isPassed) {
            evidence.report(ShareAnomaly.LOST, offset,
                    "the start offset is " + start.offset() + ", but offset " + offset
                            + " was not accepted or rejected and has not reached the delivery limit",
                    learntAt, start.call().to());
        } else if (learntAt < start.call().from()) {
            evidence.report(ShareAnomaly.STALLED, offset, "offset " + offset + " is not finished at the end", learntAt,
                    start.call().to());
        }
    }

    /**
     * The first offset that the group must deliver. An unknown one is at most the lowest offset that was persisted: a
     * reload before that evaluates {@code share.auto.offset.reset} again.
     */
    private long firstOffset(@Nullable Reset reset) {
        long given = reset == null ? evidence.profile().start() : reset.offset();
        if (given >= 0 && (reset == null || isCertain(reset))) {
            return given;
        }
        evidence.excuses(HistoryExcuse.SHARE_INITIAL_OFFSET, true);
        LongStream listed =
                partition.starts.stream().filter(start -> start.offset() >= 0 && follows(start.call(), reset))
                        .mapToLong(Start::offset);
        // As in Kafka, acknowledging a record below the start offset succeeds. A late acknowledgement of a delivery
        // from before the reset therefore says nothing about the new start offset.
        LongStream acknowledged = partition.records.entrySet().stream()
                .filter(record -> record.getValue().deliveries().stream()
                        .anyMatch(delivery -> follows(delivery.call(), reset)))
                .filter(record -> record.getValue().acks().stream()
                        .anyMatch(ack -> ack.type().finishes() && follows(ack.call(), reset)))
                .limit(1).mapToLong(Map.Entry::getKey);
        return LongStream.concat(listed, acknowledged).min().orElse(Long.MAX_VALUE);
    }

    /** Whether a successful operation lies between a reset, or the beginning, and the next reset. */
    private boolean follows(Call call, @Nullable Reset reset) {
        long from = reset == null ? -1 : reset.call().to();
        return call.isOk() && call.from() > from
                && partition.resets.stream().noneMatch(other -> other.call().overlaps(from, call.to()));
    }

    /** Whether a call must see a start offset above 0 that was observed before a reload. */
    private boolean isReloadedSinceProgress(Call call) {
        Start before = startAbove(0, call);
        return before != null && !evidence.isSameState(before.call(), call);
    }
}
