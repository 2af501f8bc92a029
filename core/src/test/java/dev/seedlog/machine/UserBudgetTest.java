package dev.seedlog.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user who holds the most is rejected first. */
class UserBudgetTest {
    private static final long SHARE_BYTES = 1_000_000;
    private static final long ENTRY_BYTES = 400;

    private final UserBudget budget = TestBudgets.of(SHARE_BYTES, new FakeClock());
    private final EntrySizes partition = new EntrySizes(budget);
    private final Map<String, Long> entries = new LinkedHashMap<>();

    private boolean grow(EntrySizes sizes, String user, String id) {
        long beforeBytes = entries.getOrDefault(id, 0L);
        try {
            sizes.admit(Growth.between(id, beforeBytes, beforeBytes + ENTRY_BYTES), user);
        } catch (RejectedException e) {
            return false;
        }
        sizes.add(id, ENTRY_BYTES);
        entries.put(id, beforeBytes + ENTRY_BYTES);
        return true;
    }

    /** Adds entries, and then grows the last one, until both are rejected. */
    private void fill(String user) {
        while (grow(partition, user, user + entries.size())) {
            assertTrue(budget.usedBytes() < 10 * SHARE_BYTES);
        }
        String last = user + (entries.size() - 1);
        while (grow(partition, user, last)) {
            assertTrue(budget.usedBytes() < 10 * SHARE_BYTES);
        }
    }

    private void failOver() {
        partition.clear();
        entries.forEach(partition::add);
    }

    @Test
    void oneUserTakesMostOfTheSharesOfAllLedPartitions() {
        budget.leads(3);
        fill("mallory");
        assertEquals(3 * SHARE_BYTES * 8 / 9.0, budget.usedBytes(), ENTRY_BYTES);
    }

    @Test
    void otherUsersContinueAndStart() {
        assertTrue(grow(partition, "alice", "payments"));
        fill("mallory");
        assertTrue(grow(partition, "alice", "payments"));
        fill("trudy");
        assertTrue(grow(partition, "bob", "orders"));
        assertTrue(budget.usedBytes() < SHARE_BYTES);
    }

    @Test
    void anEntryThatABrokerGrowsStaysWithItsUser() {
        assertTrue(grow(partition, "alice", "payments"));
        assertTrue(grow(partition, "mallory", "flood"));
        fill("mallory");
        assertFalse(grow(partition, null, "flood"));
        assertTrue(grow(partition, null, "payments"));
    }

    @Test
    void aUserOwnsALoadedEntryAgainWithItsFirstRecord() {
        assertTrue(grow(partition, "mallory", "flood"));
        failOver();
        partition.admit(Growth.between("flood", ENTRY_BYTES, ENTRY_BYTES), "mallory");
        fill("mallory");
        assertFalse(grow(partition, null, "flood"));
    }

    @Test
    void aLargeEntryGrowsAfterAFailoverAsBefore() {
        entries.put("mirror", SHARE_BYTES * 4 / 5);
        failOver();
        assertTrue(grow(partition, "alice", "mirror"));
    }

    @Test
    void failoversDoNotLetAUserTakeTheRest() {
        for (int i = 0; i < 10; i++) {
            fill("mallory");
            failOver();
        }
        fill("mallory");
        assertTrue(grow(partition, "alice", "payments"));
    }

    /** Seed 404374274349: the transaction of an honest client was rejected. */
    @Test
    void aUserWhoHoldsLittleContinuesInAPartitionThatHasArrivedWithTooMuch() {
        budget.leads(3);
        assertTrue(grow(partition, "alice", "payments"));
        fill("mallory");
        budget.leads(2);
        failOver();
        fill("mallory");
        assertTrue(grow(partition, "alice", "payments"));
    }

    @Test
    void aUserWhoHoldsLittleContinuesWhenAnotherPartitionTakesItsShareAway() {
        budget.leads(2);
        assertTrue(grow(partition, "alice", "payments"));
        fill("mallory");
        budget.leads(1);
        assertFalse(grow(partition, "mallory", "more"));
        assertTrue(grow(partition, "alice", "payments"));
    }

    /** Seeds 488159510056, 488159510571 and 488159510690: the margin was smaller than a transaction. */
    @ParameterizedTest
    @ValueSource(longs = {39_000, 50_000, 150_000})
    void aTransactionFitsBesideAFloodThoughTheSharesAreSmall(long floodBytes) {
        UserBudget small = TestBudgets.of(200_000, 50, new FakeClock());
        small.leads(10);
        EntrySizes flooded = new EntrySizes(small);
        flooded.add("flood", floodBytes);

        assertTrue(grow(flooded, "alice", "payments"));
        assertTrue(grow(flooded, "alice", "payments"));
    }

    @Test
    void aPartitionKeepsItsSpaceWhenAnotherOneFillsTheShard() {
        budget.leads(2);
        fill("mallory");
        new EntrySizes(budget).add("loaded", SHARE_BYTES);

        assertFalse(grow(partition, "mallory", "more"));
        assertTrue(grow(partition, "alice", "payments"));
    }

    @Test
    void noNumberOfFailoversAndUsersTakesMoreThanTwiceTheLimit() {
        for (int i = 0; i < 50; i++) {
            fill("mallory" + i);
            failOver();
        }
        assertEquals(2 * SHARE_BYTES, budget.usedBytes(), ENTRY_BYTES);
    }

    @Test
    void aSmallPartitionGrowsBesideOneThatHasArrivedWithTooMuch() {
        budget.leads(2);
        partition.add("loaded", 5 * SHARE_BYTES);
        assertFalse(grow(partition, "alice", "payments"));
        assertTrue(grow(new EntrySizes(budget), "alice", "payments"));
    }

    @Test
    void aPartitionThatMovesAwayReturnsItsBytes() {
        fill("mallory");
        partition.clear();
        assertEquals(0, budget.usedBytes());
        assertTrue(grow(partition, "mallory", "again"));
    }
}
