package dev.seedlog.metric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetricReportTest {

    @Test
    void theLargestGroupsAreOmittedWhenGroupMetricsExceedTheirLimit() {
        MetricReport report = new MetricReport();
        MetricTable table = report.table(new MetricColumns("kafka", "lag", List.of("a", "b"), List.of("group", "p")));
        table.add(new String[] {"\"".repeat(3_000), "0"}, 1, 2);
        table.add(new String[] {"small", "0"}, 1, 2);
        IntStream.range(0, 100).forEach(partition -> table.add(new String[] {"wide", "" + partition}, 1, 2));

        report.limitGroupMetrics(64 * 10_000);

        assertEquals(List.of("small"), table.rows().stream().map(row -> row.tags()[0]).toList());
        assertEquals(202,
                MetricNumbers.of(report).get("kafka.server:type=Budget,name=OmittedSeries,resource=group-metrics"));
    }
}
