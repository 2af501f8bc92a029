package dev.seedlog.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import org.junit.jupiter.api.Test;

class CoordinatorMetricsTest {

    private static final String TYPE = "group-coordinator-metrics";

    private final LedPartition partition = new LedPartition();

    private double metric(String name) {
        MetricReport report = new MetricReport();
        partition.coordinators().report(report, TYPE);
        return MetricNumbers.of(report).get("kafka.server:type=" + TYPE + name);
    }

    private void assertStates(int loading, int active, int failed) {
        assertEquals(loading, metric(",state=loading.num-partitions"));
        assertEquals(active, metric(",state=active.num-partitions"));
        assertEquals(failed, metric(",state=failed.num-partitions"));
    }

    @Test
    void coordinatorsAreCountedByTheirStage() {
        assertStates(0, 0, 0);
        partition.lead();
        assertStates(1, 0, 0);
        partition.turns();
        assertStates(0, 1, 0);
        partition.commit("orders", 42);
        partition.endTurn();
        partition.flipBit().lead().turns();
        assertStates(0, 0, 1);
        partition.resign();
        assertStates(0, 0, 0);
    }

    @Test
    void theTimeToLoadIsReported() {
        partition.lead().passSeconds(2).turns();
        assertEquals(2_001, metric(".partition-load-time-max"));
        assertEquals(2_001, metric(".partition-load-time-avg"));
    }

    @Test
    void theWaitForACommitIsMeasured() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.passSeconds(2).endTurn();
        assertEquals(2_000, metric(".event-purgatory-time-ms-max"), 20);
        assertEquals(2_000, metric(".event-purgatory-time-ms-p50"), 20);
    }
}
