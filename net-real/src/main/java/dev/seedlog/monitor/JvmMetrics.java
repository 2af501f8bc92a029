package dev.seedlog.monitor;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.util.concurrent.TimeUnit;

/**
 * Exports JVM metrics to Prometheus under the names that the Prometheus Java client uses. JMX clients read the JVM's
 * built-in MBeans instead.
 */
public final class JvmMetrics {

    private static final double MS_PER_SECOND = 1_000;

    private JvmMetrics() {
    }

    public static void addTo(MetricReport report) {
        addMemory(report, "heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
        addMemory(report, "nonheap", ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            report.gauge(MetricName.of("jvm", "buffer_pool", "used_bytes", "pool", pool.getName()),
                    pool.getMemoryUsed());
        }
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            report.gauge(MetricName.of("jvm", "gc", "collection_seconds_count", "gc", collector.getName()),
                    collector.getCollectionCount());
            number(report, MetricName.of("jvm", "gc", "collection_seconds_sum", "gc", collector.getName()),
                    collector.getCollectionTime() / MS_PER_SECOND);
        }
        report.gauge(MetricName.of("jvm", "threads", "current"), ManagementFactory.getThreadMXBean().getThreadCount());
        number(report, MetricName.of("process", "start", "time_seconds"),
                ManagementFactory.getRuntimeMXBean().getStartTime() / MS_PER_SECOND);
        addProcess(report, ManagementFactory.getOperatingSystemMXBean());
    }

    private static void addProcess(MetricReport report, OperatingSystemMXBean system) {
        if (system instanceof com.sun.management.OperatingSystemMXBean extended) {
            number(report, MetricName.attribute("process", "cpu", "seconds-total"),
                    extended.getProcessCpuTime() / (double) TimeUnit.SECONDS.toNanos(1));
        }
        if (system instanceof UnixOperatingSystemMXBean unix) {
            report.gauge(MetricName.of("process", "open", "fds"), unix.getOpenFileDescriptorCount());
            report.gauge(MetricName.of("process", "max", "fds"), unix.getMaxFileDescriptorCount());
        }
    }

    private static void addMemory(MetricReport report, String area, MemoryUsage usage) {
        report.gauge(MetricName.of("jvm", "memory", "used_bytes", "area", area), usage.getUsed());
        report.gauge(MetricName.of("jvm", "memory", "committed_bytes", "area", area), usage.getCommitted());
        report.gauge(MetricName.of("jvm", "memory", "max_bytes", "area", area), usage.getMax());
    }

    private static void number(MetricReport report, MetricName name, double value) {
        report.gauge(name, value, MetricValue.Merge.SUM);
    }
}
