package dev.seedlog.request.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final MemoryBudget budget = new MemoryBudget(8_000, timers, Probes.NONE);
    private final List<String> events = new ArrayList<>();

    @Test
    void manySmallAccountsDoNotProtectTheirUser() {
        new Holder("alice", 2_000);
        for (int i = 0; i < 70; i++) {
            new Holder("mallory", 100);
        }
        budget.enforce();
        assertEquals(Set.of("mallory evicted"), Set.copyOf(events));
        assertTrue(budget.usedBytes() <= 8_000);
    }

    @Test
    void anExhaustedBudgetIsEnforcedInTheNextTurn() {
        Holder holder = new Holder("mallory", 9_000);
        assertTrue(holder.account.isExhausted());
        passMillis(1);
        assertEquals(0, budget.usedBytes());
        holder.account.charge(100);
        assertEquals(0, budget.usedBytes(), "a closed account ignores charges");
    }

    @Test
    void reservedMemoryIsReleasedWhenTheLimitFalls() {
        new Holder("alice", 1_000);
        new Holder("mallory", 5_000);
        budget.limitTo(4_000);
        passMillis(1);
        assertEquals(List.of("mallory evicted"), events);
        budget.limitTo(Long.MAX_VALUE);
        assertEquals(8_000, budget.limitBytes());
    }

    @Test
    void memoryThatMovesIsWaitedForUntilItStalls() {
        Holder holder = new Holder("bob", 7_000);
        holder.moving = true;
        new Holder("alice", 0).await(1_000);
        passMillis(1_000);
        assertEquals(List.of(), events);
        holder.moving = false;
        passMillis(100);
        assertEquals(List.of("bob evicted", "alice served"), events);
    }

    @Test
    void theSmallestUserIsServedFirstAndSmallWaitersPassLargeOnes() {
        Holder holder = new Holder("bob", 6_000);
        holder.moving = true;
        new Holder("mallory", 1_000).await(1_000);
        new Holder("carol", 0).await(5_000);
        new Holder("alice", 0).await(1_000);
        passMillis(1);
        holder.account.charge(-1_000);
        passMillis(1);
        assertEquals(List.of("alice served"), events);
    }

    @Test
    void aSmallUserNeedNotWaitForALargeOne() {
        new Holder("bob", 7_000).moving = true;
        new Holder("bob", 0).await(400);
        new Holder("alice", 0).await(400);
        passMillis(1);
        assertEquals(List.of("alice served"), events);
    }

    @Test
    void waitersThatBlockEachOtherAreEvicted() {
        new Holder("bob", 3_000).await(2_000);
        new Holder("carol", 3_500).await(2_000);
        passMillis(1);
        assertEquals(List.of("carol evicted", "bob served"), events);
    }

    @Test
    void nodesHaveAReserve() {
        Holder node = new Holder("node", 0);
        node.account.markAsNode();
        Holder client = new Holder("mallory", 8_000);
        assertFalse(client.account.hasSpace(0));
        assertTrue(node.account.hasSpace(1_000));
        node.account.charge(3_000);
        budget.enforce();
        assertEquals(List.of("mallory evicted"), events);
    }

    @Test
    void clientsThatClaimToBeNodesCannotExceedTheBudget() {
        new Holder("alice", 100);
        new Holder("mallory", 10_000).account.markAsNode();
        budget.enforce();
        assertEquals(List.of("mallory evicted"), events);
    }

    @Test
    void retainedMemoryDelaysItsUserEvenOnANewConnection() {
        Holder first = new Holder("mallory", 0);
        MemoryCharge queued = new MemoryCharge(first.account, RequestClass.LARGE_PRODUCE);
        queued.add(3_000);
        queued.retain();
        first.account.close();
        MemoryAccount second = new Holder("mallory", 0).account;
        assertFalse(second.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        assertTrue(second.mayStartRequest(RequestClass.LARGE_OTHER, 0), "offset commits continue");
        assertTrue(new Holder("alice", 0).account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        queued.release();
        assertTrue(second.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        assertEquals(0, budget.usedBytes());
    }

    @Test
    void noRequestWaitsForParkedMemory() {
        MemoryAccount account = new Holder("alice", 0).account;
        new MemoryCharge(account, RequestClass.LARGE_OTHER).add(3_000);
        assertTrue(account.mayStartRequest(RequestClass.LARGE_OTHER, 0), "JoinGroup requests wait for other members");
        MemoryCharge batch = new MemoryCharge(account, RequestClass.LARGE_PRODUCE);
        batch.add(3_000);
        batch.retain();
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        batch.park();
        assertTrue(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0), "the batch waits for its coordinator");
        batch.retain();
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0), "another batch of the request is queued");
        batch.release();
        batch.unpark();
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0), "the verified batch is queued");
    }

    @Test
    void aVeryLargeRequestWaitsUntilItsLaneHasDrained() {
        MemoryAccount account = new Holder("mallory", 0).account;
        MemoryCharge queued = new MemoryCharge(account, RequestClass.LARGE_PRODUCE);
        queued.add(1_000);
        queued.retain();
        assertTrue(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 500));
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 2_000));
        queued.release();
        assertTrue(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 2_000));
    }

    @Test
    void aUsersSmallFramesDoNotOvertakeALargeFrame() {
        Holder holder = new Holder("bob", 6_000);
        holder.moving = true;
        new Holder("alice", 0).await(1_500);
        Holder small = new Holder("alice", 0);
        assertFalse(small.account.mayAllocate(900, false));
        assertTrue(new Holder("carol", 0).account.mayAllocate(900, false));
        small.await(900);
        passMillis(1);
        assertEquals(List.of(), events);
        holder.account.charge(-1_000);
        passMillis(1);
        assertEquals(6_500, budget.usedBytes());
    }

    @Test
    void aPartlyReceivedFrameGoesBeforeNewFrames() {
        Holder holder = new Holder("bob", 6_900);
        holder.moving = true;
        new Holder("alice", 0).await(1_000);
        Holder started = new Holder("alice", 100);
        started.isFrameStarted = true;
        started.await(1_000);
        holder.account.charge(-1_000);
        passMillis(1);
        assertEquals(1_100, started.account.bytes());
    }

    @Test
    void theLargestUsersLongPollsAreShortenedBeforeAnyEviction() {
        MemoryBudget large = new MemoryBudget(800_000, timers, Probes.NONE);
        LongPoll ofAlice = waitingPoll(large, "alice", 150_000);
        waitingPoll(large, "mallory", 100_000);
        waitingPoll(large, "mallory", 340_000);
        large.enforce();
        assertEquals(List.of(), events);
        LongPoll last = waitingPoll(large, "mallory", 100_000);
        large.enforce();
        assertEquals(List.of("mallory completes 340000"), events);
        assertEquals(340_000, large.retainedBytes());
        assertFalse(ofAlice.wasShortened() || last.wasShortened());
    }

    @Test
    void theNewestOfEqualLongPollsIsShortened() {
        MemoryBudget large = new MemoryBudget(800_000, timers, Probes.NONE);
        List<LongPoll> polls = Stream.generate(() -> waitingPoll(large, "alice", 125_000)).limit(5).toList();
        large.enforce();
        assertEquals(List.of(false, false, false, false, true), polls.stream().map(LongPoll::wasShortened).toList());
    }

    private LongPoll waitingPoll(MemoryBudget in, String user, long bytes) {
        MemoryCharge charge = new MemoryCharge(in.open(new Holder(user, 0)), RequestClass.LARGE_FETCH);
        charge.add(bytes);
        LongPoll poll = charge.beginLongPoll();
        poll.beginWait(() -> events.add(user + " completes " + bytes));
        return poll;
    }

    @Test
    void aDominantUsersBacklogDoesNotStarveAnotherUser() {
        new Holder("mallory", 7_900).moving = true;
        new Holder("alice", 0).await(1_000);
        for (int i = 0; i < 7; i++) {
            passMillis(100);
        }
        assertEquals(List.of("alice served", "mallory evicted"), events);
    }

    @Test
    void anAccountCanCloseWhileItWaits() {
        new Holder("mallory", 7_000);
        new Holder("alice", 0).await(1_000);
        Holder departed = new Holder("bob", 0);
        departed.await(1_000);
        departed.account.close();
        passMillis(1);
        assertEquals(List.of("mallory evicted", "alice served"), events);
    }

    private void passMillis(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
    }

    /** The owner of an account, which records what happens to it. */
    private final class Holder implements MemoryAccount.Owner {
        private final String user;
        private final MemoryAccount account = budget.open(this);
        private boolean moving;
        private boolean isFrameStarted;

        private Holder(String user, long bytes) {
            this.user = user;
            account.charge(bytes);
        }

        private void await(long bytes) {
            account.awaitBuffer(bytes, isFrameStarted, () -> {
                assertTrue(account.mayAllocate(bytes, isFrameStarted), "a connection asks again before it allocates");
                account.charge(bytes);
                events.add(user + " served");
            });
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public long movingBytes() {
            return moving ? account.bytes() : 0;
        }

        @Override
        public void evict() {
            events.add(user + " evicted");
            account.close();
        }
    }
}
