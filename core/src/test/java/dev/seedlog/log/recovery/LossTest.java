package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.recovery.Loss.Finding;
import dev.seedlog.log.recovery.RecoveryHints.LastRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checkpoints say that the log was flushed below offset 10, and committed below 20. */
class LossTest {

    private static final LastRun KILL = new LastRun(false, false, false);
    private static final LastRun SHUTDOWN = new LastRun(true, false, false);
    private static final LastRun SHUTDOWN_AND_REBOOT = new LastRun(true, true, false);
    private static final LastRun POWER_FAILURE = new LastRun(false, true, false);

    @ParameterizedTest
    @CsvSource(textBlock = """
            # finding, offset, no reboot,  clean reboot, power failure, killed in a truncation
            VANISHED,     0,  UNEXPLAINED, UNEXPLAINED,  UNEXPLAINED,   UNEXPLAINED
            EMPTIED,      0,  SUSPECTED,   SUSPECTED,    SUSPECTED,     NONE
            CORRUPT_END, 20,  SUSPECTED,   SUSPECTED,    SUSPECTED,     NONE
            BELOW_START,  0,  NONE,        NONE,         NONE,          NONE
            END,          9,  UNEXPLAINED, UNEXPLAINED,  UNEXPLAINED,   NONE
            END,         10,  UNEXPLAINED, UNEXPLAINED,  EXPLAINED,     NONE
            END,         19,  UNEXPLAINED, UNEXPLAINED,  EXPLAINED,     NONE
            END,         20,  NONE,        NONE,         NONE,          NONE
            MISSING,      9,  UNEXPLAINED, UNEXPLAINED,  UNEXPLAINED,   NONE
            MISSING,     19,  UNEXPLAINED, UNEXPLAINED,  EXPLAINED,     NONE
            MISSING,     20,  UNEXPLAINED, SUSPECTED,    NONE,          NONE
            """)
    void classifiesLossByCrashOrShutdownType(Finding finding, long offset, Loss withoutReboot, Loss afterCleanReboot,
            Loss afterPowerFailure, Loss inTruncation) {
        assertEquals(withoutReboot, Loss.of(finding, offset, after(KILL), false));
        assertEquals(withoutReboot, Loss.of(finding, offset, after(SHUTDOWN), false));
        assertEquals(afterCleanReboot, Loss.of(finding, offset, after(SHUTDOWN_AND_REBOOT), false));
        assertEquals(afterPowerFailure, Loss.of(finding, offset, after(POWER_FAILURE), false));
        assertEquals(inTruncation, Loss.of(finding, offset, after(KILL), true));
    }

    @Test
    void recordsBelowAnUnknownStartMayBeLost() {
        assertEquals(Loss.EXPLAINED, Loss.of(Finding.BELOW_START, 0, RecoveryHints.UNKNOWN, false));
    }

    private static RecoveryHints after(LastRun lastRun) {
        return new RecoveryHints(10, 0, 20, true, 0, true, lastRun);
    }
}
