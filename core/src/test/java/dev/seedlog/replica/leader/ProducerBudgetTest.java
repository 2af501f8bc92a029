package dev.seedlog.replica.leader;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ProducerBudgetTest {

    @Test
    void fillingOneNewPartitionAfterAnotherStaysNearTheLimit() {
        long max = 100_000;
        long total = 0;
        for (int logs = 1; logs <= 5_000; logs++) {
            long ofLog = 0;
            while (ProducerBudget.admits(ofLog, total + ofLog, logs, max)) {
                ofLog++;
            }
            assertTrue(ofLog >= 8, "every partition admits its first producers");
            total += ofLog;
        }
        assertTrue(total < 2 * max, total + " producers");
    }
}
