package dev.seedlog.replica.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.machine.FakeClock;
import org.junit.jupiter.api.Test;

/** Broker 3 saves ten windows of a second. */
class ReplicationThrottleTest {

    private static final TopicPartition MOVED = new TopicPartition("moved", 1);
    private static final int BROKER = 3;

    private final FakeClock clock = new FakeClock();
    private int throttled;
    private final ReplicationThrottle throttle = new ReplicationThrottle(clock, 10, 1, () -> throttled++);

    private void limit(long bytesPerSecond) {
        throttle.cover("moved", "0:1,1:3,2:3", BROKER);
        throttle.limit(bytesPerSecond);
    }

    @Test
    void throttlesUntilTheRateIsBackWithinTheQuota() {
        limit(1_000);
        throttle.took(MOVED, 1_000, false);
        assertFalse(throttle.isExceeded(), "the quota of one window is available at the start");
        throttle.took(MOVED, 60_000, false);
        assertTrue(throttle.isExceeded());
        assertEquals(60_000_000_000L, throttle.waitNanos());
        clock.advanceMillis(59_000);
        assertTrue(throttle.isExceeded());
        assertEquals(1_000_000_000L, throttle.waitNanos());
        clock.advanceMillis(1_000);
        assertFalse(throttle.isExceeded());
    }

    /** The quota windows are set by replication.quota.window.num and replication.quota.window.size.seconds. */
    @Test
    void savedQuotaDependsOnTheWindows() {
        assertEquals(1_000, savedBy(new ReplicationThrottle(clock, 1, 1, () -> {})));
        assertEquals(4_000, savedBy(new ReplicationThrottle(clock, 4, 1, () -> {})));
        assertEquals(8_000, savedBy(new ReplicationThrottle(clock, 4, 2, () -> {})));
    }

    private long savedBy(ReplicationThrottle each) {
        each.cover("moved", "1:3", BROKER);
        each.limit(1_000);
        clock.advanceMillis(3_600_000);
        long saved = -1;
        while (!each.isExceeded()) {
            each.took(MOVED, 1, false);
            saved++;
        }
        return saved;
    }

    @Test
    void unusedQuotaAccumulatesForLimitedWindows() {
        limit(1_000);
        clock.advanceMillis(3_600_000);
        throttle.took(MOVED, 10_000, false);
        assertFalse(throttle.isExceeded());
        throttle.took(MOVED, 1, false);
        assertTrue(throttle.isExceeded());
    }

    @Test
    void aChangedRateAppliesImmediatelyAndKeepsTheDebt() {
        limit(1_000);
        throttle.took(MOVED, 101_000, false);
        throttle.limit(100_000);
        assertEquals(1_000_000_000L, throttle.waitNanos());
        throttle.limit(0);
        clock.advanceMillis(3_600_000);
        assertTrue(throttle.isExceeded());
        assertEquals(60_000_000_000L, throttle.waitNanos(), "the wait is limited, so that a new rate takes effect");
        throttle.limit(Long.MAX_VALUE);
        assertFalse(throttle.isExceeded());
        throttle.limit(1_000);
        assertFalse(throttle.isExceeded(), "the former limit has no effect");
    }

    @Test
    void trafficOfInSyncReplicasCausesOnlyShortDelays() {
        limit(1_000);
        throttle.took(MOVED, 1_000_000_000, true);
        assertTrue(throttle.isExceeded());
        clock.advanceMillis(10_000);
        assertFalse(throttle.isExceeded());
    }

    @Test
    void throttlesOnlyListedReplicasOfThisBroker() {
        limit(1_000);
        TopicPartition ofAnother = new TopicPartition("moved", 0);
        throttle.took(ofAnother, 1_000_000, false);
        throttle.took(new TopicPartition("other", 1), 1_000_000, false);
        assertFalse(throttle.isExceeded());
        throttle.took(MOVED, 1_000_000, false);
        assertTrue(throttle.isThrottled(MOVED, false));
        assertFalse(throttle.isThrottled(MOVED, true), "in-sync replicas are not throttled");
        assertFalse(throttle.isThrottled(ofAnother, false));
        assertEquals(1, throttled);
        throttle.cover("moved", "*", BROKER);
        assertTrue(throttle.isThrottled(ofAnother, false));
        throttle.cover("moved", null, BROKER);
        assertFalse(throttle.isExceeded(), "nothing is throttled any more");
    }

    @Test
    void aShardIsLimitedToItsFractionOfTheRate() {
        limit(1_000);
        throttle.share(0.25);
        throttle.took(MOVED, 1_500, false);
        assertEquals(2_000_000_000L, throttle.isExceeded() ? throttle.waitNanos() : 0);
    }

    @Test
    void anInvalidListThrottlesNothing() {
        for (String list : new String[] {"", "none", "1", ":3", "99999999999:3", "x:y"}) {
            throttle.cover("moved", list, BROKER);
            assertTrue(throttle.topics().isEmpty(), list);
        }
    }
}
