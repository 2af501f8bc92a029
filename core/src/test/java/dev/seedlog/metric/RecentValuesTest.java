package dev.seedlog.metric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentValuesTest {

    private static final MetricName BEAN = MetricName.attribute("kafka.server", "raft-metrics", "");

    private long now = 7;
    private final RecentValues values = new RecentValues(() -> now);

    private void assertValues(double average, double max) {
        MetricReport report = new MetricReport();
        values.report(report, BEAN, "commit-latency");
        assertEquals(Map.of("kafka.server:type=raft-metrics.commit-latency-avg", average,
                "kafka.server:type=raft-metrics.commit-latency-max", max), MetricNumbers.of(report));
    }

    @Test
    void valuesAreForgottenAfterAMinute() {
        assertValues(0, 0);
        values.add(4);
        values.add(2);
        assertValues(3, 4);
        now += 30_000_000_000L;
        values.add(0);
        assertValues(2, 4);
        now += 30_000_000_000L;
        assertValues(0, 0);
        values.add(6);
        assertValues(3, 6);
        now += 300_000_000_000L;
        assertValues(0, 0);
    }
}
