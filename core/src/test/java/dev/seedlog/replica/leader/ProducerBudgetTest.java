package dev.seedlog.replica.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProducerBudgetTest {

    private static final long MAX = 100_000;

    /** The number of producers that an empty partition admits, given the producer counts of the other partitions. */
    private static long allowance(long... others) {
        ProducerCounts counts = new ProducerCounts(LongStream.of(others));
        long ofLog = 0;
        while (ProducerBudget.admits(ofLog, counts.total() + ofLog, counts, MAX)) {
            ofLog++;
        }
        return ofLog;
    }

    @Test
    void fillingOneNewPartitionAfterAnotherStaysNearTheLimit() {
        long[] logs = new long[5_000];
        for (int i = 0; i < logs.length; i++) {
            logs[i] = allowance(logs);
            assertTrue(logs[i] >= 8, "every partition admits its first producers");
        }
        long total = LongStream.of(logs).sum();
        assertTrue(total < 2 * MAX, total + " producers");
    }

    @Test
    void smallPartitionsUseOnlyTheBudgetForTheirActualProducers() {
        long[] logs = new long[1_001];
        logs[0] = MAX;
        assertEquals(allowance(MAX), allowance(logs));
        Arrays.fill(logs, 1, logs.length, 1);
        assertEquals(allowance(MAX, 1_000), allowance(logs));
    }
}
