package dev.seedlog.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class IdleRatioTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void eachReportIsAboutTheTimeSinceTheLastOne() {
        IdleRatio idle = new IdleRatio(-SECOND);
        idle.slept(SECOND / 2);
        assertEquals(0.25, idle.report(SECOND));
        idle.slept(SECOND);
        assertEquals(0.25, idle.report(SECOND + 1), "a second reader does not shorten the time");
        assertEquals(1, idle.report(2 * SECOND));
        assertEquals(0, idle.report(3 * SECOND));
    }
}
