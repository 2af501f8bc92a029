package dev.seedlog.specs.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A scrape of a node with many partitions. Its cost is counted in bytes, because times differ between hosts. */
@Tag("slow")
class LargeScrapeTest extends SingleNodeTest {

    private static final int PARTITIONS = 10_000;

    private final ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private void assertBytesPerPartition(long max, long startBytes, String what) {
        long each = (thread.getCurrentThreadAllocatedBytes() - startBytes) / PARTITIONS;
        assertTrue(each <= max, () -> what + " allocates " + each + " bytes for each partition");
    }

    /** A shard is blocked while it creates its report, so each partition must cost little. */
    @Test
    void eachOfTenThousandPartitionsCostsLittleMemory() throws IOException {
        createTopic("one", PARTITIONS / 2);
        createTopic("two", PARTITIONS / 2);
        long startBytes = thread.getCurrentThreadAllocatedBytes();
        MetricReport report = node.metricReport();
        assertBytesPerPartition(1_000, startBytes, "the report");
        startBytes = thread.getCurrentThreadAllocatedBytes();
        PrometheusText.write(report, OutputStream.nullOutputStream());
        assertBytesPerPartition(8_000, startBytes, "the text");
    }
}
