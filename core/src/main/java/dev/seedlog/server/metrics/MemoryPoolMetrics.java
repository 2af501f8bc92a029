package dev.seedlog.server.metrics;

import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.request.memory.MemoryBudget;
import java.util.function.LongSupplier;

/** Metrics for a shard's request memory budget: usage, time that clients spent waiting for memory, and evictions. */
public final class MemoryPoolMetrics {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MS = 1e6;

    private final LongSupplier nanoTime;
    private final Meter depletedNanos;
    private boolean isDepleted;
    private long sinceNanos;

    /**
     * Starts with free memory.
     *
     * @param nanoTime the clock of the shard
     */
    public MemoryPoolMetrics(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.depletedNanos = new Meter("nanoseconds", nanoTime);
    }

    /** Records, at the end of an event loop iteration, whether any request is waiting for memory. */
    public void endTurn(boolean isWaitedFor) {
        if (isDepleted) {
            depletedNanos.mark(nanoTime.getAsLong() - sinceNanos);
        }
        isDepleted = isWaitedFor;
        sinceNanos = isDepleted ? nanoTime.getAsLong() : 0;
    }

    /** Reports the memory. The share of time without memory is that of the last minute, averaged over the shards. */
    public void report(MetricReport report, MemoryBudget budget, long requestBytes) {
        report.gauge(MetricName.of("kafka.network", "SocketServer", "MemoryPoolUsedByRequests"), requestBytes);
        reportUsage(report, budget);
        report.gauge(MetricName.of("kafka.network", "SocketServer", "MemoryPoolAvailable"),
                Math.max(0, budget.limitBytes() - budget.usedBytes()));
        MetricName bean = MetricName.attribute("kafka.server", "socket-server-metrics", "");
        report.average(bean.named("MemoryPoolAvgDepletedPercent"), depletedNanos.perSecond() / NANOS_PER_SECOND, 1);
        report.gauge(bean.named("MemoryPoolDepletedTimeTotal"), depletedNanos.count() / NANOS_PER_MS,
                MetricValue.Merge.SUM);
    }

    public static void reportUsage(MetricReport report, MemoryBudget budget) {
        report.gauge(MetricName.of("kafka.network", "SocketServer", "MemoryPoolUsed"), budget.usedBytes());
        report.gauge(MetricName.of("kafka.network", "SocketServer", "MemoryPoolEvictions"), budget.evictions());
    }
}
