package dev.seedlog.replica.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The high watermark must not wait while a follower that has left the ISR copies its backlog. */
class ReturningFollowerTest {
    private static final long MAX_LAG_NANOS = 30;

    @Test
    void aFetchFromBeforeTheOutageDoesNotCountAsCaughtUp() {
        FollowerProgress follower = new FollowerProgress(2);
        follower.fetched(1, 10, 0, 10, 0);
        follower.onLeftIsr(1);
        follower.fetched(1, 10, 0, 1_000, 15);
        assertFalse(follower.isCaughtUp(1_000, 15, MAX_LAG_NANOS));
        follower.fetched(1, 1_000, 0, 1_010, 16);
        assertTrue(follower.isCaughtUp(1_010, 16, MAX_LAG_NANOS));
    }
}
