package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.journal.Assignments;
import dev.seedlog.sim.journal.CommittedRecords;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.report.MemberNames;
import dev.seedlog.sim.report.Report;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the groups that had stopped making progress by the end of a run. These groups need their own section
 * in the failure report because a stalled process produces no events, so the end of the timeline shows only healthy
 * processes.
 */
final class StalledGroups {
    /** A record that has been uncommitted for less time may simply be waiting for the next auto-commit. */
    private static final long MIN_STALL_NANOS = Nanos.ofSeconds(10);
    private static final int MAX_LINES = 4;
    private static final int MAX_WARNINGS = 2;
    private static final int MAX_PARTITIONS = 8;

    private final LongSupplier nowNanos;
    private final Map<String, Activity> processes = new HashMap<>();
    private final ShareDeliveries deliveries = new ShareDeliveries();

    /** The last signs of life of a process. Times are -1 for never. */
    private static final class Activity {
        private final Map<TopicPartition, Long> recordsNanos = new HashMap<>();
        private final Deque<Line> lines = new ArrayDeque<>();
        private final Deque<Line> warnings = new ArrayDeque<>();
        private long pollNanos = -1;
    }

    StalledGroups(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    ShareDeliveries deliveries() {
        return deliveries;
    }

    /** A poll has returned these records, or none. */
    void onPoll(String process, List<RecordRange> records) {
        Activity activity = activityOf(process);
        activity.pollNanos = nowNanos.getAsLong();
        records.forEach(range -> activity.recordsNanos.put(range.partition(), activity.pollNanos));
    }

    void onLog(String process, System.Logger.Level level, String text) {
        Line line = new Line(nowNanos.getAsLong(), process, text, 1);
        keep(line, activityOf(process).lines, MAX_LINES);
        if (level.compareTo(System.Logger.Level.WARNING) >= 0) {
            keep(line, activityOf(process).warnings, MAX_WARNINGS);
        }
    }

    private static void keep(Line line, Deque<Line> lines, int maxCount) {
        if (lines.size() == maxCount) {
            lines.removeFirst();
        }
        lines.add(line);
    }

    private Activity activityOf(String process) {
        return processes.computeIfAbsent(process, unseen -> new Activity());
    }

    /** Returns report lines with each stalled group's partition owners, and the lagging owners' last log lines. */
    List<String> describe(CommittedRecords records, MemberNames names) {
        Assignments assignments = records.assignments();
        Map<String, Map<TopicPartition, Long>> offsets = records.offsets();
        Set<String> groups = new TreeSet<>(offsets.keySet());
        groups.addAll(assignments.groups());
        List<String> lines = new ArrayList<>();
        for (String group : groups) {
            Map<String, Set<TopicPartition>> owners = new TreeMap<>();
            assignments.membersOf(group).forEach((member, partitions) -> owners
                    .computeIfAbsent(names.apply(member), unseen -> new TreeSet<>()).addAll(partitions));
            Map<TopicPartition, String> lastOwners = assignments.lastOwnersIn(group);
            List<RecordRange> lag = Stream.of(lastOwners.keySet(), offsets.getOrDefault(group, Map.of()).keySet())
                    .flatMap(Set::stream).map(TopicPartition::topic)
                    .distinct().sorted().flatMap(topic -> records.lag(group, topic).stream()).toList();
            if (lag.stream().anyMatch(range -> nowNanos.getAsLong() - records.arrivalNanos(range) >= MIN_STALL_NANOS)) {
                lines.add("group " + group + (offsets.getOrDefault(group, Map.of()).isEmpty()
                        ? " is behind, unless it stores its offsets outside Kafka (it has committed none):"
                        : " is behind:"));
                owners.forEach((process, partitions) -> describeOwner(process, partitions, lag, lines));
                lag.stream()
                        .filter(range -> owners.values().stream().noneMatch(each -> each.contains(range.partition())))
                        .collect(Collectors.groupingBy(
                                range -> names.apply(lastOwners.getOrDefault(range.partition(), "")), TreeMap::new,
                                Collectors.toList()))
                        .forEach((process, ranges) -> describeUnowned(process, ranges, lines));
            }
            List<RecordRange> archived = deliveries.archived(group, offsets.getOrDefault(group, Map.of()));
            if (!archived.isEmpty()) {
                lines.add("share group " + group + " archived records that no member accepted or rejected"
                        + " (see share.delivery.count.limit):");
                lines.add("  " + listed(archived));
            }
        }
        return lines;
    }

    private void describeOwner(String process, Set<TopicPartition> owned, List<RecordRange> lagOfGroup,
            List<String> lines) {
        List<RecordRange> lag = lagOfGroup.stream().filter(range -> owned.contains(range.partition())).toList();
        if (lag.isEmpty()) {
            lines.add("  " + process + " owns " + (owned.isEmpty() ? "nothing" : listed(owned) + ", and has no lag"));
            return;
        }
        lines.add("  " + process + " owns " + listed(owned) + ", and lags by " + sized(lag));
        describeActivity(process, lag, lines);
    }

    /**
     * Describes unassigned partitions. A hung consumer leaves its group, so the last owner is the likely cause.
     * {@code lastOwner} is empty if the partitions were never assigned.
     */
    private void describeUnowned(String lastOwner, List<RecordRange> lag, List<String> lines) {
        if (lastOwner.isEmpty()) {
            lines.add("  partitions without an owner lag by " + sized(lag));
        } else {
            lines.add("  " + lastOwner + " has left partitions without an owner, which lag by " + sized(lag));
            describeActivity(lastOwner, lag, lines);
        }
    }

    private void describeActivity(String process, List<RecordRange> lag, List<String> lines) {
        Activity activity = activityOf(process);
        long recordsNanos = lag.stream().mapToLong(range -> activity.recordsNanos.getOrDefault(range.partition(), -1L))
                .max().orElseThrow();
        lines.add("    it " + last("received records from these partitions", recordsNanos) + ", and "
                + last("returned from a poll", activity.pollNanos));
        Stream.concat(activity.warnings.stream(), activity.lines.stream()).distinct()
                .sorted(Comparator.comparingLong(Line::nanos)).forEach(line -> lines.add("  " + line.format(0)));
    }

    private static String last(String what, long nanos) {
        return nanos < 0 ? "never " + what : "last " + what + " at " + Report.seconds(nanos);
    }

    private static String sized(List<RecordRange> lag) {
        return lag.stream().mapToLong(range -> range.last() - range.first() + 1).sum() + ": " + listed(lag);
    }

    private static String listed(Collection<?> all) {
        return all.stream().limit(MAX_PARTITIONS).map(Object::toString).collect(Collectors.joining(", "))
                + (all.size() > MAX_PARTITIONS ? " and " + (all.size() - MAX_PARTITIONS) + " more" : "");
    }
}
