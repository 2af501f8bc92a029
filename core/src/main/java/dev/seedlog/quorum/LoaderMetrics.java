package dev.seedlog.quorum;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;

/** Collects metrics on applying metadata batches and on loading and writing snapshots. */
final class LoaderMetrics {

    private static final String DOMAIN = "kafka.server";
    private static final long NANOS_PER_MICRO = 1_000;

    private final Clock clock;
    private final MetricHistogram batchMicros;
    private final MetricHistogram batchRecords;
    private long loadedSnapshots;
    private long snapshotBytes;
    private long snapshotNanos;

    LoaderMetrics(Clock clock) {
        this.clock = clock;
        this.batchMicros = new MetricHistogram(1, clock::nanoTime);
        this.batchRecords = new MetricHistogram(1, clock::nanoTime);
        this.snapshotNanos = clock.nanoTime();
    }

    /** A batch was applied. */
    void applied(int records, long nanos) {
        batchRecords.record(records);
        batchMicros.record(nanos / NANOS_PER_MICRO);
    }

    /** A snapshot was loaded. */
    void loaded() {
        loadedSnapshots++;
    }

    /** Records that a snapshot of the given size is being written. */
    void written(long bytes) {
        snapshotBytes = bytes;
        snapshotNanos = clock.nanoTime();
    }

    /** Reports the metrics. Until the first snapshot is written, the snapshot age is measured from startup. */
    void report(MetricReport report) {
        report.add(MetricName.of(DOMAIN, "BrokerMetadataListener", "MetadataBatchProcessingTimeUs"), batchMicros);
        report.add(MetricName.of(DOMAIN, "BrokerMetadataListener", "MetadataBatchSizes"), batchRecords);
        report.gauge(MetricName.of(DOMAIN, "MetadataLoader", "HandleLoadSnapshotCount"), loadedSnapshots);
        report.gauge(MetricName.of(DOMAIN, "SnapshotEmitter", "LatestSnapshotGeneratedBytes"), snapshotBytes);
        report.gauge(MetricName.of(DOMAIN, "SnapshotEmitter", "LatestSnapshotGeneratedAgeMs"),
                Nanos.toMillis(clock.nanoTime() - snapshotNanos));
    }
}
