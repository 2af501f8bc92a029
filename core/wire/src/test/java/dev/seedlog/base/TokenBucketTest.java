package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TokenBucketTest {

    private static final long SAVING = Nanos.ofSeconds(10);
    private static final long START = Nanos.ofSeconds(-5);

    private final TokenBucket bucket = new TokenBucket(SAVING, START);

    @Test
    void delaysOnlyAfterSavedTokensAreUsed() {
        bucket.limit(START, 1_000);
        bucket.take(START, 10_000);
        assertEquals(0, bucket.nanosOwed(START));
        bucket.take(START, 500);
        assertEquals(Nanos.ofMillis(500), bucket.nanosOwed(START));
        assertEquals(0, bucket.nanosOwed(START + Nanos.ofMillis(500)));
    }

    @Test
    void keepsTheRateIfClientsWait() {
        long now = START;
        bucket.limit(START, 1_000);
        double taken = 0;
        for (int request = 0; request < 1_000; request++) {
            double size = 1 + request * 37 % 5_000;
            bucket.take(now, size);
            taken += size;
            now += bucket.nanosOwed(now);
        }
        double allowed = 1_000 * ((now - START) / 1e9 + 10);
        assertTrue(taken <= allowed + 1 && taken > allowed - 10_000, taken + " of " + allowed);
    }

    @Test
    void aNewRateAppliesToTheExistingDebt() {
        bucket.limit(START, 1_000);
        bucket.take(START, 20_000);
        assertEquals(Nanos.ofSeconds(10), bucket.nanosOwed(START));
        bucket.limit(START, 10_000);
        assertEquals(Nanos.ofSeconds(1), bucket.nanosOwed(START));
        bucket.limit(START + Nanos.ofSeconds(100), 10);
        bucket.take(START + Nanos.ofSeconds(100), 110);
        assertEquals(Nanos.ofSeconds(1), bucket.nanosOwed(START + Nanos.ofSeconds(100)));
    }

    @Test
    void isFullAfterItsDebtIsPaidAndAllTokensAreSaved() {
        assertFalse(bucket.isFull(START + SAVING - 1), "no rate is known yet");
        assertTrue(bucket.isFull(START + SAVING));
        bucket.limit(START + SAVING, 1_000);
        bucket.take(START + SAVING, 12_000);
        assertEquals(Nanos.ofSeconds(2), bucket.nanosOwed(START + SAVING));
        assertFalse(bucket.isFull(START + SAVING + Nanos.ofSeconds(11)));
        assertTrue(bucket.isFull(START + SAVING + Nanos.ofSeconds(12)));
    }

    /** The controller rejects such quotas, but an imported log may have them. */
    @Test
    void aRateOfZeroAllowsOneRequestInTheTimeOfSaving() {
        assertEquals(0, bucket.nanosOwed(START));
        bucket.take(START, 1);
        assertEquals(SAVING, bucket.nanosOwed(START));
    }
}
