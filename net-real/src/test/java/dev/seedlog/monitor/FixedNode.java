package dev.seedlog.monitor;

import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A node with a few metrics, whose state a test sets. */
final class FixedNode implements MonitoredNode {

    private static final MetricColumns LOGS = new MetricColumns("kafka.log", "Log", List.of("Size", "LogEndOffset"),
            List.of("topic"));

    volatile boolean alive = true;
    volatile boolean ready = true;
    volatile boolean reacts = true;
    volatile List<String> topics = new ArrayList<>();
    /** Reports wait for this. */
    volatile CountDownLatch reportable = new CountDownLatch(0);

    @Override
    public MetricReport report(long timeoutMs) {
        try {
            reportable.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        if (!reacts) {
            return null;
        }
        MetricReport report = new MetricReport();
        report.gauge(MetricName.of("kafka.server", "ReplicaManager", "LeaderCount"), topics.size());
        report.gauge(MetricName.attribute("kafka.server", "raft-metrics", "high-watermark"), 7);
        topics.forEach(topic -> report.table(LOGS).add(new String[] {topic}, 1, 2));
        return report;
    }

    @Override
    public Optional<String> whyNotReady(long timeoutMs) {
        return ready ? Optional.empty() : Optional.of("the broker is fenced");
    }

    @Override
    public boolean isAlive(long longestTurnMs) {
        return alive;
    }
}
