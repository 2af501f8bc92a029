package dev.seedlog.metric;

import dev.seedlog.base.Uuid;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A point-in-time snapshot of shard-level or node-level metrics. A shard (an event loop thread) fills in the report and
 * then hands it over to the thread that serves the monitoring system.
 */
public final class MetricReport {

    private static final int GROUP_TABLE_HEAP_DIVISOR = 64;

    private final Map<MetricName, MetricValue> values = new LinkedHashMap<>();
    private final Map<MetricColumns, MetricTable> tables = new LinkedHashMap<>();
    private final Map<Uuid, Push> pushed = new LinkedHashMap<>();

    /** The metrics from one client telemetry push, with the time of the push. */
    private record Push(long atNanos, Collection<PushedMetric> metrics) {
        private Push newer(Push other) {
            return other.atNanos - atNanos > 0 ? other : this;
        }
    }

    /** Adds a counter. */
    public void add(MetricName name, Meter meter) {
        add(name, meter.value());
    }

    /** Adds a distribution. */
    public void add(MetricName name, MetricHistogram histogram) {
        add(name, histogram.value());
    }

    /** Adds how often something is done, and how long it takes. */
    public void add(MetricName name, MetricTimer timer) {
        add(name, timer.value());
    }

    /** Adds a number. Those of several shards are added. */
    public void gauge(MetricName name, long value) {
        gauge(name, value, MetricValue.Merge.SUM);
    }

    /** Adds a number. */
    public void gauge(MetricName name, Number value, MetricValue.Merge merge) {
        add(name, new MetricValue.Gauge(value, merge, 1));
    }

    /** Adds the average of some values, 0 without any. A node reports that of all values of its shards. */
    public void average(MetricName name, double total, long count) {
        add(name, new MetricValue.Gauge(total, MetricValue.Merge.AVERAGE, count));
    }

    /**
     * Adds how often something happens, as the attributes {@code event-rate} and {@code event-total}.
     *
     * @param bean any attribute of the bean that gets them
     */
    public void rateAndTotal(MetricName bean, String event, Meter meter) {
        rateAndTotal(bean, event, "-total", meter);
    }

    /** Like {@link #rateAndTotal(MetricName, String, Meter)}, with another suffix than {@code -total}. */
    public void rateAndTotal(MetricName bean, String event, String suffix, Meter meter) {
        gauge(bean.named(event + "-rate"), meter.perSecond(), MetricValue.Merge.SUM);
        gauge(bean.named(event + suffix), meter.count());
    }

    /** Adds a percentile of recent values, such as 0.99. A node reports the largest of its shards. */
    public void quantile(MetricName name, MetricHistogram histogram, double part) {
        gauge(name, histogram.value().quantile(part), MetricValue.Merge.MAX);
    }

    /** Adds a text. */
    public void text(MetricName name, String value) {
        add(name, new MetricValue.Text(value));
    }

    private void add(MetricName name, MetricValue value) {
        values.merge(name, value, MetricValue::plus);
    }

    /** The table with these columns, to which a shard adds rows. */
    public MetricTable table(MetricColumns columns) {
        return tables.computeIfAbsent(columns, MetricTable::new);
    }

    /**
     * Adds the metrics that a client has pushed. Those of its newest push are reported: two shards have metrics of a
     * client that has reconnected.
     *
     * @param atNanos the time of the push, in the node's monotonic time
     * @param metrics the metrics, which must not change afterwards
     */
    public void addPushed(Uuid client, long atNanos, Collection<PushedMetric> metrics) {
        pushed.merge(client, new Push(atNanos, metrics), Push::newer);
    }

    /** Adds the metrics of another shard. */
    public void addAll(MetricReport other) {
        other.values.forEach(this::add);
        other.tables.forEach((columns, table) -> table(columns).addAll(table));
        other.pushed.forEach((client, push) -> pushed.merge(client, push, Push::newer));
    }

    /**
     * Limits each per-group table of a node's merged report to 1/64 of the heap in text form, by omitting the groups
     * with the largest metrics. Otherwise, one user's groups could make a scrape exhaust the heap.
     */
    public void limitGroupMetrics(long heapBytes) {
        for (MetricTable table : tables.values()) {
            if (table.columns().isPerGroup()) {
                gauge(BudgetMetrics.name("OmittedSeries", "group-metrics"),
                        table.trimTo(heapBytes / GROUP_TABLE_HEAP_DIVISOR));
            }
        }
    }

    /** The metrics by name, without those in tables. */
    public Map<MetricName, MetricValue> values() {
        return Collections.unmodifiableMap(values);
    }

    /** The metrics that clients have pushed, by client. */
    public Collection<Collection<PushedMetric>> pushed() {
        return pushed.values().stream().map(Push::metrics).toList();
    }

    /** The metrics of partitions and other numerous objects. */
    public Collection<MetricTable> tables() {
        return Collections.unmodifiableCollection(tables.values());
    }
}
