package dev.seedlog.node.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryClockTest {

    private static final long HOUR_MS = 3_600_000;
    private static final long MONTH_MS = 30 * 24 * HOUR_MS;

    private final FakeClock host = new FakeClock();
    private final TimerQueue timers = new TimerQueue(host);
    private final List<String> warnings = new ArrayList<>();
    private final ExpiryClock clock = new ExpiryClock(host, timers, warnings::add);

    private void runHours(int hours) {
        for (int i = 0; i < hours; i++) {
            host.advanceMillis(HOUR_MS);
            timers.expire();
        }
    }

    private long ignoredMs() {
        return clock.epochMillis() - clock.expiryMillis();
    }

    @Test
    void aLargeJumpIsIgnoredForADay() {
        host.jumpWallMillis(MONTH_MS);
        assertEquals(MONTH_MS, ignoredMs());
        runHours(24);
        assertEquals(MONTH_MS, ignoredMs());
        assertEquals(1, warnings.size());
        runHours(1);
        assertEquals(0, ignoredMs());
    }

    @Test
    void eachJumpIsIgnoredForItsOwnDay() {
        host.jumpWallMillis(HOUR_MS);
        runHours(20);
        host.jumpWallMillis(MONTH_MS);
        runHours(4);
        assertEquals(MONTH_MS + HOUR_MS, ignoredMs());
        runHours(1);
        assertEquals(MONTH_MS, ignoredMs());
        runHours(20);
        assertEquals(0, ignoredMs());
    }

    @Test
    void aCorrectionCancelsOnlyTheWrongJump() {
        host.jumpWallMillis(HOUR_MS);
        runHours(10);
        host.jumpWallMillis(MONTH_MS);
        runHours(10);
        host.jumpWallMillis(-MONTH_MS + 1_000);
        runHours(4);
        assertEquals(HOUR_MS, ignoredMs());
        runHours(1);
        assertEquals(0, ignoredMs());
    }

    @Test
    void theRestOfAPartlyCorrectedJumpKeepsItsDeadline() {
        host.jumpWallMillis(MONTH_MS);
        runHours(20);
        host.jumpWallMillis(-MONTH_MS + HOUR_MS);
        runHours(4);
        assertEquals(HOUR_MS, ignoredMs());
        runHours(1);
        assertEquals(0, ignoredMs());
    }

    @Test
    void anOvercorrectedBackwardJumpIsIgnoredForAWholeDay() {
        host.jumpWallMillis(-HOUR_MS);
        runHours(20);
        host.jumpWallMillis(HOUR_MS + MONTH_MS);
        runHours(24);
        assertEquals(MONTH_MS, ignoredMs());
    }

    @ParameterizedTest
    @ValueSource(longs = {MONTH_MS, -MONTH_MS})
    void aCorrectedClockIsTrustedImmediately(long jumpMs) {
        host.jumpWallMillis(jumpMs);
        runHours(1);
        assertEquals(Math.max(0, jumpMs), ignoredMs());
        host.jumpWallMillis(-jumpMs);
        assertEquals(0, ignoredMs());
    }

    @Test
    void smallCorrectionsDoNotAddUp() {
        for (int i = 0; i < 3; i++) {
            host.jumpWallMillis(ExpiryClock.MAX_TRUSTED_JUMP_MS);
            runHours(1);
        }
        assertEquals(0, ignoredMs());
        assertEquals(List.of(), warnings);
    }
}
