package dev.seedlog.replica.metrics;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Measures client and replication traffic for a shard's topics ({@code kafka.server:type=BrokerTopicMetrics}). */
public final class BrokerTopicMetrics {

    private static final TopicMeter[] METERS = TopicMeter.values();
    private static final Predicate<String> EXISTS = topic -> true;

    private final Clock clock;
    private final Counts all = new Counts(null);
    private final Map<String, Counts> byTopic = new LinkedHashMap<>();
    private final Set<TopicPartition> added = new LinkedHashSet<>();

    /** Creates the broker-wide meters. Per-topic meters are created on first use. */
    public BrokerTopicMetrics(Clock clock) {
        this.clock = clock;
        for (TopicMeter meter : METERS) {
            all.mark(meter, 0);
        }
    }

    /** Updates a meter for an existing topic. */
    public void mark(String topic, TopicMeter meter, long count) {
        mark(topic, meter, count, EXISTS);
    }

    /**
     * Updates a meter for a topic that may have been deleted meanwhile. A deleted topic has no metrics.
     *
     * @param exists called only for a topic without metrics
     */
    public void mark(String topic, TopicMeter meter, long count, Predicate<String> exists) {
        all.mark(meter, count);
        if (meter.isForEachTopic()) {
            Counts found = byTopic.get(topic);
            if (found == null) {
                if (!exists.test(topic)) {
                    return;
                }
                found = new Counts(topic);
                byTopic.put(topic, found);
            }
            found.mark(meter, count);
        }
    }

    /** Counts bytes that this broker fetched from a leader. */
    public void fetched(TopicPartition partition, int sizeBytes) {
        all.mark(TopicMeter.REPLICATION_BYTES_IN, sizeBytes);
        if (!added.isEmpty() && added.contains(partition)) {
            all.mark(TopicMeter.REASSIGNMENT_BYTES_IN, sizeBytes);
        }
    }

    /** Notes whether a reassignment adds this broker's replica of a partition. */
    public void reassigned(TopicPartition partition, boolean isAdded) {
        if (isAdded) {
            added.add(partition);
        } else if (!added.isEmpty()) {
            added.remove(partition);
        }
    }

    /** A topic was deleted. */
    public void remove(String topic) {
        byTopic.remove(topic);
        added.removeIf(partition -> partition.topic().equals(topic));
    }

    /** Reports the totals and the per-topic metrics. */
    public void report(MetricReport report) {
        all.report(report);
        byTopic.values().forEach(topic -> topic.report(report));
    }

    /** The meters for one topic or for all topics. Each meter is created on first use. */
    private final class Counts {
        private final @Nullable String topic;
        private final Meter[] meters = new Meter[METERS.length];
        private final MetricName[] names = new MetricName[METERS.length];

        private Counts(@Nullable String topic) {
            this.topic = topic;
        }

        private void mark(TopicMeter kind, long count) {
            Meter meter = meters[kind.ordinal()];
            if (meter == null) {
                meter = new Meter(kind.event(), clock::nanoTime);
                meters[kind.ordinal()] = meter;
                MetricName name = MetricName.of("kafka.server", "BrokerTopicMetrics", kind.metricName());
                names[kind.ordinal()] = topic == null ? name : name.with("topic", topic);
            }
            meter.mark(count);
        }

        private void report(MetricReport report) {
            for (int i = 0; i < meters.length; i++) {
                if (meters[i] != null) {
                    report.add(names[i], meters[i]);
                }
            }
        }
    }
}
