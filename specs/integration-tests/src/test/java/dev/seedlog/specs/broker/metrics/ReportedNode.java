package dev.seedlog.specs.broker.metrics;

import dev.seedlog.metric.MetricReport;
import dev.seedlog.monitor.MetricsMBeanServerBuilder;
import dev.seedlog.monitor.MonitoredNode;
import java.util.Optional;
import javax.management.MBeanServer;

/** A node that always gives the same report. */
record ReportedNode(MetricReport all) implements MonitoredNode {

    /** A server with the beans of this node, until another node replaces it. */
    static MBeanServer beans(MetricReport report) {
        MetricsMBeanServerBuilder.show(new ReportedNode(report));
        MetricsMBeanServerBuilder builder = new MetricsMBeanServerBuilder();
        return builder.newMBeanServer("test", null, builder.newMBeanServerDelegate());
    }

    @Override
    public MetricReport report(long timeoutMs) {
        return all;
    }

    @Override
    public Optional<String> whyNotReady(long timeoutMs) {
        return Optional.empty();
    }

    @Override
    public boolean isAlive(long longestTurnMs) {
        return true;
    }
}
