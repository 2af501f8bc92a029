package dev.seedlog.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Counts offset commits, rebalances and other group coordinator activity on a shard
 * ({@code kafka.server:type=group-coordinator-metrics}). Records replayed from the log are not counted.
 */
public final class GroupCoordinatorMetrics {

    private final Meter commits;
    private final Meter expirations;
    private final Meter deletions;
    private final Meter rebalances;
    private final Map<String, Meter> epochsByType = new TreeMap<>();

    /**
     * Starts at zero.
     *
     * @param nanoTime the clock of the shard
     * @param modernTypes the names of the types of groups that have a group epoch
     */
    public GroupCoordinatorMetrics(LongSupplier nanoTime, List<String> modernTypes) {
        modernTypes.forEach(type -> epochsByType.put(type, new Meter("rebalances", nanoTime)));
        this.commits = new Meter("offsets", nanoTime);
        this.expirations = new Meter("offsets", nanoTime);
        this.deletions = new Meter("offsets", nanoTime);
        this.rebalances = new Meter("rebalances", nanoTime);
    }

    /** Clients have committed the offsets of some partitions. */
    public void offsetsCommitted(int count) {
        commits.mark(count);
    }

    /** Offsets have expired. */
    public void offsetsExpired(int count) {
        expirations.mark(count);
    }

    /** OffsetDelete requests have deleted offsets. */
    public void offsetsDeleted(int count) {
        deletions.mark(count);
    }

    /** All members of a group have joined, and its leader has assigned their partitions. */
    public void rebalanceCompleted() {
        rebalances.mark();
    }

    /** A group of a type has a new group epoch. */
    public void epochRaised(String typeName) {
        requireNonNull(epochsByType.get(typeName)).mark();
    }

    /** Reports the counts. */
    public void report(MetricReport report) {
        MetricName bean = MetricName.attribute("kafka.server", "group-coordinator-metrics", "");
        report.rateAndTotal(bean, "offset-commit", "-count", commits);
        report.rateAndTotal(bean, "offset-expiration", "-count", expirations);
        report.rateAndTotal(bean, "offset-deletion", "-count", deletions);
        report.rateAndTotal(bean, "group-completed-rebalance", "-count", rebalances);
        epochsByType.forEach((type, epochs) -> report.rateAndTotal(bean, type + "-group-rebalance", "-count", epochs));
    }
}
