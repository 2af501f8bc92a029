package dev.seedlog.sim.workload.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class KnownVotersTest {

    private final KnownVoters voters = new KnownVoters();

    private KnownVoters three() {
        voters.begin(1);
        for (int id = 2; id <= 3; id++) {
            assertFalse(voters.canLose(1));
            voters.asked();
            voters.added(id);
        }
        return voters;
    }

    @Test
    void oneOfThreeMayLoseItsDiskAndNoOtherUntilItIsReplaced() {
        assertTrue(three().canLose(1));
        assertFalse(voters.canLose(4));
        voters.lose(1);
        assertFalse(voters.canLose(2));
        voters.asked();
        voters.removed(1);
        assertFalse(voters.canLose(2));
        voters.asked();
        voters.added(1);
        assertTrue(voters.canLose(2));
    }

    @Test
    void noVoterMayLoseItsDiskWhileAChangeIsPending() {
        three().asked();
        assertFalse(voters.canLose(1));
        voters.failed(true);
        assertTrue(voters.canLose(1));
        voters.asked();
        voters.failed(false);
        assertFalse(voters.canLose(1));
    }

    /**
     * Seed 20011345: twenty requests to remove a voter were in flight, and two succeeded when all arrived concurrently.
     */
    @Test
    void aVoterChangeWithUnknownOutcomeMayStillApply() {
        voters.asked();
        assertFalse(voters.isSettled());
        voters.failed(true);
        assertTrue(voters.isSettled());
        voters.asked();
        voters.failed(false);
        assertFalse(voters.isSettled());
    }
}
