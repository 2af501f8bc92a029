package dev.seedlog.log.compaction;

import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;

/**
 * Log cleaner metrics. As in Kafka, most of them describe the last completed compaction. Each shard has its own
 * cleaner, and the maximum across shards is reported.
 */
final class CleanerMetrics {

    private static final String DOMAIN = "kafka.log";
    private static final String MANAGER = "LogCleanerManager";
    private static final int PERCENT = 100;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long MS_PER_SECOND = 1_000;

    private final Clock clock;
    private final Meter throttled;
    private long lookNanos;
    private double dirtiestRatio;
    private long overdueMs;
    private long startNanos;
    private long readBytes;
    private long writtenBytes;
    private double mapUtilization;
    private Run last = new Run(0, 0, 0);

    /** A completed compaction. */
    private record Run(long seconds, long recopyPercent, long mapPercent) {
    }

    CleanerMetrics(Clock clock) {
        this.clock = clock;
        this.throttled = new Meter("bytes", clock::nanoTime);
        this.lookNanos = clock.nanoTime();
    }

    /** Called when the cleaner starts searching for a log to compact. */
    void look() {
        lookNanos = clock.nanoTime();
        dirtiestRatio = 0;
        overdueMs = 0;
    }

    /** Called for each cleanable log that the search considers. */
    void seen(CleanableRange range) {
        dirtiestRatio = Math.max(dirtiestRatio, range.ratio());
        overdueMs = Math.max(overdueMs, range.dirtyBytes() == 0 ? 0 : range.overdueMs());
    }

    /** A compaction begins. */
    void begin() {
        startNanos = clock.nanoTime();
        readBytes = 0;
        writtenBytes = 0;
        mapUtilization = 0;
    }

    /** Records the key map utilization once the map has been built. */
    void mapped(long usedBytes, long limitBytes) {
        mapUtilization = (double) usedBytes / Math.max(1, limitBytes);
    }

    /** Counts bytes read during the copy phase. */
    void read(long bytes) {
        readBytes += bytes;
    }

    /** Counts bytes written during the copy phase. */
    void written(long bytes) {
        writtenBytes += bytes;
    }

    /** Counts the bytes that are subject to {@code log.cleaner.io.max.bytes.per.second}. */
    void worked(long bytes) {
        throttled.mark(bytes);
    }

    /** The compaction is complete. */
    void ended() {
        last = new Run((clock.nanoTime() - startNanos) / NANOS_PER_SECOND,
                PERCENT * writtenBytes / Math.max(1, readBytes), (long) (PERCENT * mapUtilization));
    }

    void report(MetricReport report) {
        highest(report, "LogCleaner", "max-clean-time-secs", last.seconds);
        highest(report, "LogCleaner", "cleaner-recopy-percent", last.recopyPercent);
        highest(report, "LogCleaner", "max-buffer-utilization-percent", last.mapPercent);
        highest(report, "LogCleaner", "max-compaction-delay-secs", overdueMs / MS_PER_SECOND);
        highest(report, MANAGER, "max-dirty-percent", (long) (PERCENT * dirtiestRatio));
        highest(report, MANAGER, "time-since-last-run-ms", (clock.nanoTime() - lookNanos) / NANOS_PER_MS);
        report.add(MetricName.of("kafka.utils", "Throttler", "cleaner-io"), throttled);
    }

    private static void highest(MetricReport report, String type, String name, long value) {
        report.gauge(MetricName.of(DOMAIN, type, name), value, MetricValue.Merge.MAX);
    }

    static void reportUncleanable(MetricReport report, String directory, long partitions, long bytes) {
        report.gauge(MetricName.of(DOMAIN, MANAGER, "uncleanable-partitions-count", "logDirectory", directory),
                partitions);
        report.gauge(MetricName.of(DOMAIN, MANAGER, "uncleanable-bytes", "logDirectory", directory), bytes);
    }
}
