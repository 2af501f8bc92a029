package dev.seedlog.node.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.quorum.raft.PeerClocks.Reading;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are days since 1970, and the right time is day 100. */
class ClusterClockTest {

    private static final long DAY_MS = 86_400_000;

    private final FakeClock host = new FakeClock();

    private ClusterClock startedOn(int day, boolean isWaiting, String otherDays) {
        host.jumpWallMillis(day * DAY_MS);
        ClusterClock clock = new ClusterClock(new ExpiryClock(host, new TimerQueue(host), warning -> {}));
        clock.follow(PeerTimes.of(isWaiting, Arrays.stream(otherDays.split(" ")).filter(text -> !text.isEmpty())
                .map(text -> Long.parseLong(text) * DAY_MS).map(ms -> new Reading(ms, ms, 0)).toList()));
        return clock;
    }

    @ParameterizedTest
    @CsvSource({"130, '', 130", "130, 100, 100", "100, 70, 70", "130, 100 100, 100", "70, 100 100, 100",
        "100, 130 100, 100", "100, 100 70, 100", "70, 103 101 102, 101", "130, 100 70 130 101, 101"})
    void followsTheMedianOrTheEarlierOfTwo(int ownDay, String otherDays, int expectedDay) {
        ClusterClock clock = startedOn(ownDay, false, otherDays);
        host.advanceMillis(5);
        assertEquals(expectedDay * DAY_MS + 5, clock.expiryMillis());
        assertEquals(expectedDay * DAY_MS + 5, clock.clusterMillis());
        assertEquals(ownDay * DAY_MS + 5, clock.epochMillis());
    }

    @ParameterizedTest
    @CsvSource({"70, 100", "100, 70"})
    void aWaitingNodeExpiresNothingAndStoresTheLaterTime(int ownDay, String otherDay) {
        ClusterClock clock = startedOn(ownDay, true, otherDay);
        assertFalse(clock.isExpiryTimeKnown());
        assertEquals(100 * DAY_MS, clock.clusterMillis());
    }

    @Test
    void aClockCloseToTheMedianIsUsed() {
        ClusterClock clock = startedOn(100, false, "100 100");
        host.jumpWallMillis(-ClusterClock.TOLERANCE_MS);
        assertEquals(host.epochMillis(), clock.clusterMillis());
        host.jumpWallMillis(-1);
        assertEquals(100 * DAY_MS, clock.clusterMillis());
    }

    @Test
    void clocksThatJumpTogetherStoreTheNewTimeAndExpireByTheOldTime() {
        ClusterClock clock = startedOn(100, false, "100 100");
        host.jumpWallMillis(30 * DAY_MS);
        Reading restarted = new Reading(130 * DAY_MS, 130 * DAY_MS, 0);
        clock.follow(PeerTimes.of(false, List.of(new Reading(130 * DAY_MS, 100 * DAY_MS, 0), restarted)));
        assertEquals(130 * DAY_MS, clock.clusterMillis());
        assertEquals(100 * DAY_MS, clock.expiryMillis());
    }
}
