package dev.seedlog.monitor;

import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Process-level metrics: version, start time, memory headroom, event loop idle time and, on Linux, disk I/O. */
public final class ProcessMetrics {

    private static final String SERVER = "kafka.server";
    private static final Path DISK_ACCESSES = Path.of("/proc/self/io");
    private static final MetricName FIRST_LOOP =
            MetricName.of("kafka.network", "Processor", "IdlePercent", "networkProcessor", "0");

    private ProcessMetrics() {
    }

    /** Adds them to the report of the node. */
    public static void addTo(MetricReport report, String version, String commit) {
        MetricName info = MetricName.attribute(SERVER, "app-info", "version");
        report.text(info, version);
        report.text(info.named("commit-id"), commit);
        report.gauge(info.named("start-time-ms"), ManagementFactory.getRuntimeMXBean().getStartTime());
        report.gauge(MetricName.of(SERVER, "KafkaServer", "MemoryHeadroomBytes"),
                MemoryLimit.ofThisProcess().headroomBytes());
        addIdleTimeOfRaft(report);
        try {
            for (String line : Files.readAllLines(DISK_ACCESSES)) {
                addAccesses(report, line, "read");
                addAccesses(report, line, "write");
            }
        } catch (IOException e) {
            // Other systems do not have this file.
        }
    }

    /** Raft has a thread in Kafka. Here it runs on the first event loop. */
    private static void addIdleTimeOfRaft(MetricReport report) {
        if (report.values().get(FIRST_LOOP) instanceof MetricValue.Gauge idle) {
            report.gauge(MetricName.attribute(SERVER, "raft-metrics", "poll-idle-ratio-avg"), idle.value(),
                    MetricValue.Merge.MAX);
        }
    }

    private static void addAccesses(MetricReport report, String line, String kind) {
        String prefix = kind + "_bytes: ";
        if (line.startsWith(prefix)) {
            report.gauge(MetricName.of(SERVER, "KafkaServer", "linux-disk-" + kind + "-bytes"),
                    Long.parseLong(line.substring(prefix.length())));
        }
    }
}
