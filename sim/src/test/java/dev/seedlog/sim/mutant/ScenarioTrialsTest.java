package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The trial of a transaction bug needs the failure of its own check. */
class ScenarioTrialsTest {

    @Tag("slow")
    @Test
    void anUnrelatedBugThatFailsTheScenarioDoesNotSatisfyTheTrial() {
        Trial trial = ScenarioTrials.trial(TransactionBug.REPEATED_MARKER_REJECTED,
                TransactionBug.DUPLICATE_OF_EARLIER_EPOCH.bug());
        String message = assertThrows(AssertionError.class, trial.run()::call).getMessage();
        assertTrue(message.startsWith("it fails without 'the repeated marker is accepted'"), message);
    }
}
