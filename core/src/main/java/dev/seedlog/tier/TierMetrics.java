package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.env.Clock;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The metrics of a shard's tiered topics ({@code kafka.server:type=BrokerTopicMetrics}). */
final class TierMetrics {
    private final Clock clock;
    private final Map<TierMeter, Meter> ofAll;
    private final Map<String, Map<TierMeter, Meter>> byTopic = new TreeMap<>();

    TierMetrics(Clock clock) {
        this.clock = clock;
        this.ofAll = newMeters();
    }

    private Map<TierMeter, Meter> newMeters() {
        Map<TierMeter, Meter> meters = new EnumMap<>(TierMeter.class);
        for (TierMeter kind : TierMeter.values()) {
            meters.put(kind, new Meter(kind.event, clock::nanoTime));
        }
        return meters;
    }

    void addTopic(String topic) {
        byTopic.computeIfAbsent(topic, name -> newMeters());
    }

    void removeTopic(String topic) {
        byTopic.remove(topic);
    }

    void mark(String topic, TierMeter kind, long count) {
        requireNonNull(ofAll.get(kind)).mark(count);
        Map<TierMeter, Meter> ofTopic = byTopic.get(topic);
        if (ofTopic != null) {
            requireNonNull(ofTopic.get(kind)).mark(count);
        }
    }

    /**
     * Reports the metrics. The gauges are computed from the current log state, so the reported lag keeps growing during
     * an object store outage (KAFKA-19530).
     */
    void report(MetricReport report, Collection<PartitionTier> tiers) {
        ofAll.forEach((kind, meter) -> report.add(name(kind.metricName), meter));
        byTopic.forEach((topic, meters) -> meters
                .forEach((kind, meter) -> report.add(name(kind.metricName).with("topic", topic), meter)));
        Gauges all = new Gauges();
        Map<String, Gauges> ofTopics = new TreeMap<>();
        for (PartitionTier tier : tiers) {
            all.add(tier);
            ofTopics.computeIfAbsent(tier.log.partition().topic(), topic -> new Gauges()).add(tier);
        }
        all.report(report, TierMetrics::name);
        ofTopics.forEach((topic, gauges) -> gauges.report(report, metric -> name(metric).with("topic", topic)));
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.server", "BrokerTopicMetrics", metric);
    }

    /** The sums over the partitions that this shard leads. */
    private static final class Gauges {
        private long copyLagBytes;
        private long copyLagSegments;
        private long deleteLagBytes;
        private long deleteLagSegments;
        private long sizeBytes;
        private long segments;

        private void add(PartitionTier tier) {
            TierLeader leader = tier.leader();
            if (leader == null) {
                return;
            }
            RemoteSegments uploaded = requireNonNullElse(tier.loadedSegments(), RemoteSegments.emptyAt(0));
            sizeBytes += uploaded.sizeBytes();
            segments += uploaded.all().size();
            if (tier.log.config().tiering().copies()) {
                // Starting at a segment's base offset avoids a file read.
                for (LocalTier.Part part : tier.local.closedSegments(tier.local.segmentBaseOf(uploaded.endOffset()),
                        Long.MAX_VALUE)) {
                    copyLagBytes += part.sizeBytes();
                    copyLagSegments++;
                }
            }
            for (ListedObject object : leader.sweep.backlog()) {
                deleteLagBytes += object.sizeBytes();
                deleteLagSegments += object.key().endsWith(BucketLayout.LOG_SUFFIX) ? 1 : 0;
            }
        }

        private void report(MetricReport report, Function<String, MetricName> names) {
            report.gauge(names.apply("RemoteCopyLagBytes"), copyLagBytes);
            report.gauge(names.apply("RemoteCopyLagSegments"), copyLagSegments);
            report.gauge(names.apply("RemoteDeleteLagBytes"), deleteLagBytes);
            report.gauge(names.apply("RemoteDeleteLagSegments"), deleteLagSegments);
            report.gauge(names.apply("RemoteLogSizeBytes"), sizeBytes);
            report.gauge(names.apply("RemoteLogMetadataCount"), segments);
        }
    }
}
