package dev.seedlog.server.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.consumer.ConsumerGroups;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.group.streams.StreamsGroups;
import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports group counts ({@code kafka.coordinator.group:type=GroupMetadataManager}) and consumer lag for the group
 * coordinators on a shard.
 */
public final class GroupMetrics {

    private static final String CLASSIC = "classic";
    private static final List<String> CLASSIC_STATES =
            List.of("Empty", "PreparingRebalance", "CompletingRebalance", "Stable");
    private static final List<ModernType> MODERN_TYPES =
            List.of(new ModernType(ConsumerGroups.TYPE_NAME, List.of("Empty", "Assigning", "Reconciling", "Stable")),
                    new ModernType(ShareGroups.TYPE_NAME, List.of("Empty", "Stable")),
                    new ModernType(StreamsGroups.TYPE_NAME,
                            List.of("Empty", "NotReady", "Assigning", "Reconciling", "Stable")));
    private static final String DOMAIN = "kafka";
    private static final String TYPE = "consumergroup";
    private static final MetricColumns GROUPS =
            new MetricColumns(DOMAIN, TYPE, List.of("lag_sum"), List.of("consumergroup"));
    private static final MetricColumns PARTITIONS = new MetricColumns(DOMAIN, TYPE, List.of("lag", "current_offset"),
            List.of("consumergroup", "topic", "partition"));

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> groups;
    private final EndOffsets ends;
    private final boolean eachPartition;

    /**
     * Reports the groups of these coordinators.
     *
     * @param ends finds the end of partitions, also of those that other brokers lead
     * @param eachPartition {@code seedlog.metrics.partitions}
     */
    public GroupMetrics(CoordinatorRuntime<GroupRecord, GroupStateMachine> groups, EndOffsets ends,
            boolean eachPartition) {
        this.groups = groups;
        this.ends = ends;
        this.eachPartition = eachPartition;
    }

    /** The name and possible states of a non-classic group type. */
    private record ModernType(String name, List<String> states) {
    }

    static List<String> modernTypes() {
        return MODERN_TYPES.stream().map(ModernType::name).toList();
    }

    /** Reports the current state. */
    public void report(MetricReport report) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        Lags lags = new Lags(report);
        groups.forEachMachine(machine -> {
            machine.forEachGroup(group -> {
                counts.merge(group.typeName(), 1, Integer::sum);
                counts.merge(group.typeName() + group.stateName(), 1, Integer::sum);
            });
            machine.forEachOffset(lags::add);
        });
        for (String state : CLASSIC_STATES) {
            report.gauge(name("NumGroups" + state), counts.getOrDefault(CLASSIC + state, 0));
        }
        report.gauge(name("NumGroups"), counts.getOrDefault(CLASSIC, 0));
        report.gauge(count("group-count", "protocol", CLASSIC), counts.getOrDefault(CLASSIC, 0));
        for (ModernType type : MODERN_TYPES) {
            report.gauge(count("group-count", "protocol", type.name), counts.getOrDefault(type.name, 0));
            type.states.forEach(state -> report.gauge(count(type.name + "-group-count", "state", state),
                    counts.getOrDefault(type.name + state, 0)));
        }
        report.gauge(name("NumOffsets"), lags.offsets);
        lags.reportSums(report);
        ends.refresh();
    }

    private static MetricName count(String attribute, String tag, String value) {
        return MetricName.attribute("kafka.server", "group-coordinator-metrics", attribute, tag, value);
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.coordinator.group", "GroupMetadataManager", metric);
    }

    /** Computes consumer lag by comparing committed offsets with partition high watermarks. */
    private final class Lags {
        private final @Nullable MetricTable partitions;
        private final Map<String, Long> byGroup = new LinkedHashMap<>();
        private int offsets;

        private Lags(MetricReport report) {
            partitions = eachPartition ? report.table(PARTITIONS) : null;
        }

        private void add(String group, String topic, int partition, long offset) {
            offsets++;
            long end = ends.of(topic, partition);
            if (end == EndOffsets.UNKNOWN) {
                return;
            }
            long lag = Math.max(0, end - offset);
            byGroup.merge(group, lag, Long::sum);
            if (eachPartition) {
                requireNonNull(partitions).add(new String[] {group, topic, String.valueOf(partition)}, lag, offset);
            }
        }

        private void reportSums(MetricReport report) {
            MetricTable sums = report.table(GROUPS);
            byGroup.forEach((group, lag) -> sums.add(new String[] {group}, lag));
        }
    }
}
