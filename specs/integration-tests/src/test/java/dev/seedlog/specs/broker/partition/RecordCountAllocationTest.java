package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.LogObserver;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Steady produce and fetch requests allocate the same memory for any number of records. Batches of one record and of a
 * thousand records have the same size here, so that the simulated network and disk and the client allocate alike. Node
 * and client run on this thread.
 */
class RecordCountAllocationTest extends SingleNodeTest {

    private static final int MANY = 1_000;
    private static final int ROUNDS = 40;
    private static final int ATTEMPTS = 5;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void aBatchOfAThousandRecordsAllocatesAsMuchAsOneRecord() {
        byte[] many = DataPath.bytes(Batches.at(DataPath.NOW).records(MANY, 1));
        byte[] one = ofSize(many.length);
        createTopic("many", 1);
        createTopic("one", 1);
        // The oracle allocates for each committed record, on this thread.
        cluster.world().probes().observeLogs(LogObserver.NONE);
        bytesPerRound("many", many);
        bytesPerRound("one", one);
        double[] differences = new double[ATTEMPTS];
        for (int i = 0; i < ATTEMPTS; i++) {
            differences[i] = bytesPerRound("many", many) - bytesPerRound("one", one);
        }
        // Periodic tasks run between the requests, so a single difference is not conclusive.
        Arrays.sort(differences);
        double perRecord = Math.abs(differences[ATTEMPTS / 2]) / MANY;
        assertTrue(perRecord < 4, perRecord + " bytes more are allocated for each record");
    }

    private double bytesPerRound(String topic, byte[] batch) {
        WireClient each = node.connect();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < ROUNDS; i++) {
            long offset = DataPath.produce(each, topic, 0, batch).baseOffset();
            assertEquals(batch.length, DataPath.fetch(each, topic, 0, offset).records().sizeBytes());
        }
        double bytes = (THREADS.getCurrentThreadAllocatedBytes() - before) / (double) ROUNDS;
        each.close();
        return bytes;
    }

    /** One record in a batch of this size. */
    private static byte[] ofSize(int size) {
        int overhead = DataPath.bytes(Batches.at(DataPath.NOW).records(1, size)).length - size;
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).records(1, size - overhead));
        assertEquals(size, batch.length);
        return batch;
    }
}
