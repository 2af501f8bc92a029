package dev.seedlog.server.share;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTable;
import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.share.Acknowledgement;
import dev.seedlog.share.InFlightRecords;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A shard's share group metrics, reported under Kafka's metric names. */
final class ShareMetrics {

    private static final String DOMAIN = "kafka.server";
    private static final String GROUPS = "ShareGroupMetrics";
    private static final String SESSIONS = "ShareSessionCache";
    private static final MetricColumns PARTITIONS = new MetricColumns(DOMAIN, "SharePartitionMetrics",
            List.of("InFlightMessageCount", "InFlightBatchCount", "ExpiredLockCount", "Lag"),
            List.of("group", "topic", "partition"));

    private final Map<AcknowledgeType, Meter> acknowledgements = new EnumMap<>(AcknowledgeType.class);
    private final Meter expiredLocks;
    private final Meter evictions;
    private final Meter deadLetters;
    private final Meter deadLetterRequests;
    private final Meter failedDeadLetterRequests;
    private final MetricHistogram loadTimes;

    ShareMetrics(Clock clock) {
        EnumSet.complementOf(EnumSet.of(AcknowledgeType.GAP))
                .forEach(type -> acknowledgements.put(type, new Meter("records", clock::nanoTime)));
        expiredLocks = new Meter("records", clock::nanoTime);
        evictions = new Meter("evictions", clock::nanoTime);
        deadLetters = new Meter("records", clock::nanoTime);
        deadLetterRequests = new Meter("requests", clock::nanoTime);
        failedDeadLetterRequests = new Meter("errors", clock::nanoTime);
        loadTimes = new MetricHistogram(1, clock::nanoTime);
    }

    void loaded(long nanos) {
        loadTimes.record(Nanos.toMillis(nanos));
    }

    /** Counts the offsets from {@code startOffset} on. Earlier ones had no effect. */
    void acknowledged(List<Acknowledgement> applied, long startOffset) {
        for (Acknowledgement each : applied) {
            Meter meter = acknowledgements.get(each.type());
            if (meter != null && each.lastOffset() >= startOffset) {
                meter.mark(each.lastOffset() - Math.max(startOffset, each.firstOffset()) + 1);
            }
        }
    }

    void expired(long records) {
        expiredLocks.mark(records);
    }

    void sessionEvicted() {
        evictions.mark();
    }

    /** An attempt to write dead letters has ended; it has failed if it wrote none. */
    void deadLettersWritten(long records) {
        deadLetterRequests.mark();
        deadLetters.mark(records);
        failedDeadLetterRequests.mark(records == 0 ? 1 : 0);
    }

    /** {@code partitions} is empty unless {@code seedlog.metrics.partitions} is set. */
    void report(MetricReport report, List<ShareSession> sessions, List<SharePartition> partitions) {
        acknowledgements.forEach((type, meter) -> report.add(MetricName.of(DOMAIN, GROUPS,
                "RecordAcknowledgementsPerSec", "ackType",
                type.name().charAt(0) + type.name().substring(1).toLowerCase(Locale.ROOT)), meter));
        report.add(MetricName.of(DOMAIN, GROUPS, "PartitionLoadTimeMs"), loadTimes);
        report.add(MetricName.of(DOMAIN, GROUPS, "AcquisitionLockTimeoutPerSec"), expiredLocks);
        report.add(MetricName.of(DOMAIN, GROUPS, "DeadLetterQueueRecordCount"), deadLetters);
        report.add(MetricName.of(DOMAIN, GROUPS, "DeadLetterQueueTotalProduceRequestsPerSec"), deadLetterRequests);
        report.add(MetricName.of(DOMAIN, GROUPS, "DeadLetterQueueFailedProduceRequestsPerSec"),
                failedDeadLetterRequests);
        report.gauge(MetricName.of(DOMAIN, SESSIONS, "ShareSessionsCount"), sessions.size());
        report.gauge(MetricName.of(DOMAIN, SESSIONS, "SharePartitionsCount"),
                sessions.stream().mapToLong(ShareSession::size).sum());
        report.add(MetricName.of(DOMAIN, SESSIONS, "ShareSessionEvictionsPerSec"), evictions);
        partitions.stream().filter(SharePartition::isActive).forEach(each -> report(report.table(PARTITIONS), each));
    }

    private static void report(MetricTable table, SharePartition partition) {
        InFlightRecords records = partition.records();
        TopicPartition named = partition.leader().log().partition();
        long lag = partition.leader().highWatermark() - records.startOffset() - records.deliveryCompleteCount();
        table.add(new String[] {partition.key().groupId(), named.topic(), String.valueOf(named.partition())},
                records.endOffset() - records.startOffset(), records.rangeCount(), partition.expiredLocks(),
                Math.max(0, lag));
    }
}
