package dev.seedlog.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.request.memory.RequestClass;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestSchedulerTest implements Clock {
    private final TimerQueue timers = new TimerQueue(this);
    private final RequestScheduler control = RequestScheduler.ofControlLoop(this, timers, Probes.NONE);
    private final List<String> ran = new ArrayList<>();
    private long iterationNanos;
    private long workNanos;

    @Test
    void anIterationRunsOneExpensiveRequestAndUsersAlternate() {
        enqueue("mallory", 100, 50);
        enqueue("alice", 2, 0);
        assertEquals(List.of("mallory"), iterate(0));
        assertEquals(List.of("alice", "alice", "mallory"), iterate(0));
    }

    @Test
    void requestsWithoutMeasurableCostAreLimitedByNumber() {
        enqueue("mallory", 100, 0);
        assertEquals(32, iterate(0).size());
        assertEquals(iterationNanos, timers.nextDeadlineNanos(), "another iteration follows immediately");
    }

    @Test
    void aUserIsPausedAfterAVeryLongRequest() {
        enqueue("mallory", 2, 400);
        assertEquals(1, iterate(0).size());
        enqueue("alice", 1, 0);
        assertEquals(List.of("alice"), iterate(199));
        assertEquals(1, iterate(1).size());
    }

    @Test
    void aShardRunsRequestsImmediatelyUnlessItsSliceIsUsedOrOthersWait() {
        RequestScheduler shard = RequestScheduler.ofShard(this, timers, Probes.NONE);
        assertTrue(shard.tryRun(lane("mallory"), task("mallory", 10)));
        assertFalse(shard.tryRun(lane("alice"), task("alice", 0)));
        shard.enqueue(lane("alice"), task("alice", 0));
        iterationNanos = workNanos;
        assertFalse(shard.tryRun(lane("mallory"), task("mallory", 10)));
        assertEquals(List.of("alice"), iterate(0));
    }

    @Test
    void aCancelledTaskDoesNotRun() {
        RequestScheduler.Task task = task("alice", 0);
        control.enqueue(lane("alice"), task);
        control.cancel(lane("alice"), task);
        assertEquals(List.of(), iterate(0));
    }

    @Test
    void aBlockedTaskKeepsItsPlaceAndDelaysOnlyItsLane() {
        RequestScheduler shard = RequestScheduler.ofShard(this, timers, Probes.NONE);
        RequestLane batches = new RequestLane("alice", "CLIENTS", RequestClass.LARGE_PRODUCE);
        RequestLane commits = new RequestLane("alice", "CLIENTS", RequestClass.LARGE_OTHER);
        BlockedTask first = new BlockedTask();
        shard.enqueue(batches, first);
        assertEquals(List.of(), iterate(0));
        assertFalse(shard.mayBypass(batches));
        assertFalse(shard.tryRun(batches, task("second", 0)));
        shard.enqueue(batches, task("second", 0));
        assertTrue(shard.tryRun(commits, task("commit", 0)));
        assertEquals(List.of(), iterate(0));
        assertTrue(shard.hasBlockedLanes());
        first.isBlocked = false;
        shard.retryBlocked();
        assertEquals(List.of("first", "second"), iterate(0));
        assertTrue(shard.mayBypass(batches));
    }

    @Test
    void cancellingABlockedTaskStartsTheNextTask() {
        RequestScheduler shard = RequestScheduler.ofShard(this, timers, Probes.NONE);
        BlockedTask first = new BlockedTask();
        shard.enqueue(lane("alice"), first);
        shard.enqueue(lane("alice"), task("second", 0));
        assertEquals(List.of(), iterate(0));
        shard.cancel(lane("alice"), first);
        assertEquals(List.of("second"), iterate(0));
    }

    /** A task that waits for memory. */
    private final class BlockedTask implements RequestScheduler.Task {
        private boolean isBlocked = true;

        @Override
        public boolean isBlocked() {
            return isBlocked;
        }

        @Override
        public int run() {
            return task("first", 0).run();
        }
    }

    private static RequestLane lane(String user) {
        return RequestLane.ofForwarded(user);
    }

    private void enqueue(String user, int count, long costMs) {
        for (int i = 0; i < count; i++) {
            control.enqueue(lane(user), task(user, costMs));
        }
    }

    private RequestScheduler.Task task(String user, long costMs) {
        return () -> {
            ran.add(user);
            workNanos += Nanos.ofMillis(costMs);
            return 0;
        };
    }

    /** Runs an event loop iteration after some idle time, and returns the users of the requests that ran. */
    private List<String> iterate(long idleMs) {
        workNanos += Nanos.ofMillis(idleMs) + 1;
        iterationNanos = workNanos;
        ran.clear();
        timers.expire();
        control.runQueued();
        return ran;
    }

    @Override
    public long nanoTime() {
        return iterationNanos;
    }

    @Override
    public long workNanos() {
        return workNanos;
    }

    @Override
    public long epochMillis() {
        return 0;
    }
}
