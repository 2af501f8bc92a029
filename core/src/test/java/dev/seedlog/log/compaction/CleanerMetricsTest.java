package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.machine.FakeClock;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CleanerMetricsTest {

    private static final String CLEANER = "kafka.log:type=LogCleaner,name=";
    private static final String MANAGER = "kafka.log:type=LogCleanerManager,name=";

    private final FakeClock clock = new FakeClock();
    private final CleanerMetrics metrics = new CleanerMetrics(clock);

    private Map<String, Double> reported() {
        MetricReport report = new MetricReport();
        metrics.report(report);
        return MetricNumbers.of(report);
    }

    @Test
    void reportsMetricsForTheLastCompaction() {
        metrics.begin();
        metrics.mapped(240, 1_000);
        metrics.read(500);
        metrics.written(200);
        metrics.worked(700);
        clock.advanceMillis(3_000);
        assertEquals(0, reported().get(CLEANER + "max-clean-time-secs"), "it is not complete");
        metrics.ended();
        Map<String, Double> reported = reported();
        assertEquals(3, reported.get(CLEANER + "max-clean-time-secs"));
        assertEquals(40, reported.get(CLEANER + "cleaner-recopy-percent"));
        assertEquals(24, reported.get(CLEANER + "max-buffer-utilization-percent"));
        assertEquals(700, reported.get("kafka.utils:type=Throttler,name=cleaner-io"));
    }

    @Test
    void reportsTheDirtiestLogFromTheLatestLogSelection() {
        metrics.look();
        metrics.seen(new CleanableRange(0, 9, 300, 100, 7_000));
        metrics.seen(new CleanableRange(0, 9, 100, 100, 0));
        clock.advanceMillis(20);
        Map<String, Double> reported = reported();
        assertEquals(50, reported.get(MANAGER + "max-dirty-percent"));
        assertEquals(20, reported.get(MANAGER + "time-since-last-run-ms"));
        assertEquals(7, reported.get(CLEANER + "max-compaction-delay-secs"));
        metrics.look();
        assertEquals(0, reported().get(MANAGER + "max-dirty-percent"));
    }
}
