package dev.seedlog.machine;

import dev.seedlog.base.Invariant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds controller or coordinator responses until the high watermark reaches the offset that they depend on. Responses
 * are queued in the order in which their commands ran, and the offsets that they wait for never decrease, so they are
 * also released in that order.
 */
public final class CommitQueue {

    private static final Comparator<PendingResponse<?>> BY_DEADLINE = Comparator
            .<PendingResponse<?>>comparingLong(PendingResponse::deadlineNanos)
            .thenComparingLong(PendingResponse::sequence);

    private final int capacity;
    private final ArrayDeque<PendingResponse<?>> inOrder = new ArrayDeque<>();
    private final ArrayDeque<CommitAction> actions = new ArrayDeque<>();
    private final TreeSet<PendingResponse<?>> byDeadline = new TreeSet<>(BY_DEADLINE);
    private long sequence;
    private long lastCommitOffset;
    private long highWatermark;

    private record CommitAction(long commitOffset, Runnable action) {
    }

    /** A queue for at most {@code capacity} responses. */
    public CommitQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Whether the queue is full, so that the next command must be rejected before it is decided. */
    public boolean isFull() {
        return byDeadline.size() >= capacity;
    }

    /** The number of waiting responses. */
    public int size() {
        return byDeadline.size();
    }

    /**
     * Adds a response. It is sent immediately if its offset is already committed.
     *
     * @param commitOffset the high watermark to wait for
     * @param deadlineNanos the timeout on the monotonic clock
     */
    public <A> void hold(long commitOffset, long deadlineNanos, @Nullable A response, Reply<A> reply) {
        add(new PendingResponse<>(commitOffset, deadlineNanos, sequence++, response, null, reply));
    }

    /** Adds an error that was decided on state that may not be committed yet. */
    public <A> void holdRejection(long commitOffset, long deadlineNanos, Rejection rejection, Reply<A> reply) {
        add(new PendingResponse<>(commitOffset, deadlineNanos, sequence++, null, rejection, reply));
    }

    private void add(PendingResponse<?> pending) {
        Invariant.check(pending.commitOffset() >= lastCommitOffset, "machine-commit-order",
                "a response waits for offset %d, but the one before it for %d",
                pending.commitOffset(), lastCommitOffset);
        Invariant.check(!isFull(), "machine-queue-bound", "response added to a full queue");
        lastCommitOffset = pending.commitOffset();
        if (pending.commitOffset() <= highWatermark) {
            pending.complete();
        } else {
            inOrder.add(pending);
            byDeadline.add(pending);
            pending.whenAbandoned(() -> {
                byDeadline.remove(pending);
                pending.drop();
            });
        }
    }

    /** Runs an action when an offset is committed. Actions have no timeout and do not count towards the capacity. */
    public void whenCommitted(long commitOffset, Runnable action) {
        actions.add(new CommitAction(commitOffset, action));
    }

    /** Runs the actions and sends the responses up to the new high watermark. */
    public void committed(long newHighWatermark) {
        highWatermark = Math.max(highWatermark, newHighWatermark);
        while (!actions.isEmpty() && actions.peek().commitOffset() <= highWatermark) {
            actions.poll().action().run();
        }
        while (!inOrder.isEmpty() && (inOrder.peek().isDone() || inOrder.peek().commitOffset() <= highWatermark)) {
            PendingResponse<?> pending = inOrder.poll();
            if (!pending.isDone()) {
                byDeadline.remove(pending);
                pending.complete();
            }
        }
    }

    /** Fails the responses that have timed out. Their decisions remain valid. */
    public void expire(long nowNanos, Rejection timedOut) {
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineNanos() <= nowNanos) {
            byDeadline.pollFirst().reject(timedOut);
        }
    }

    /** The first deadline, or {@link ReplicatedStateMachine#NEVER}. */
    public long nextDeadlineNanos() {
        return byDeadline.isEmpty() ? ReplicatedStateMachine.NEVER : byDeadline.first().deadlineNanos();
    }

    /** Fails all responses at the end of the leader epoch. */
    public void abort(Rejection why) {
        actions.clear();
        while (!inOrder.isEmpty()) {
            PendingResponse<?> pending = inOrder.poll();
            if (!pending.isDone()) {
                byDeadline.remove(pending);
                pending.reject(why);
            }
        }
        lastCommitOffset = 0;
        highWatermark = 0;
    }
}
