package dev.seedlog.machine;

import dev.seedlog.base.Invariant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds controller or coordinator responses until the high watermark reaches the offset that they depend on. Responses
 * are queued in the order in which their commands ran, and the offsets that they wait for never decrease, so they are
 * also released in that order.
 *
 * <p>While a follower is paused, all responses wait. Each user therefore has a separate limit, and so do the node's own
 * commands: a user who fills the queue gets only that user's later commands rejected. The limit counts bytes, and is a
 * large part of the memory budget, so that it stops a user only shortly before the budget would evict that user.
 */
public final class CommitQueue {

    /** The memory of an entry and its callbacks, without the result. */
    private static final int ENTRY_BYTES = 256;
    /** The user name for the node's own commands. */
    private static final String THIS_NODE = "";
    private static final Comparator<PendingResponse<?>> BY_DEADLINE = Comparator
            .<PendingResponse<?>>comparingLong(PendingResponse::deadlineNanos)
            .thenComparingLong(PendingResponse::sequence);

    private final long maxOwnBytes;
    /** The waiting responses by sequence number. */
    private final TreeMap<Long, PendingResponse<?>> inOrder = new TreeMap<>();
    /** The memory of the waiting responses, for each user who has any. */
    private final Map<String, Long> bytesByUser = new LinkedHashMap<>();
    private final ArrayDeque<CommitAction> actions = new ArrayDeque<>();
    private final TreeSet<PendingResponse<?>> byDeadline = new TreeSet<>(BY_DEADLINE);
    private long sequence;
    private long lastCommitOffset;
    private long highWatermark;
    /** Set while {@link #committed} sends responses, whose callbacks may submit more commands. */
    private boolean isResponding;

    private record CommitAction(long commitOffset, Runnable action) {
    }

    /** @param ownCapacity the maximum number of waiting responses to the node's own commands */
    public CommitQueue(int ownCapacity) {
        this.maxOwnBytes = (long) ENTRY_BYTES * ownCapacity;
    }

    /**
     * Whether a user has reached the limit, so that the user's next command must be rejected before it is decided.
     *
     * @param requester null for the node's own command
     */
    public boolean isFullFor(@Nullable Requester requester) {
        long maxBytes = requester == null ? maxOwnBytes : requester.maxWaitingBytes();
        return !bytesByUser.isEmpty() && bytesByUser.getOrDefault(userOf(requester), 0L) >= maxBytes;
    }

    private static String userOf(@Nullable Requester requester) {
        return requester == null ? THIS_NODE : requester.user();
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
        add(commitOffset, deadlineNanos, response, null, reply);
    }

    /** Adds an error that was decided on state that may not be committed yet. */
    public <A> void holdRejection(long commitOffset, long deadlineNanos, Rejection rejection, Reply<A> reply) {
        add(commitOffset, deadlineNanos, null, rejection, reply);
    }

    /** Also charges a result that needs no commit, because it may wait for the other results of its request. */
    static long charge(@Nullable Object result, Reply<?> reply) {
        Requester requester = reply.requester();
        return requester == null ? 0 : requester.charge(result);
    }

    private <A> void add(long commitOffset, long deadlineNanos, @Nullable A response, @Nullable Rejection rejection,
            Reply<A> reply) {
        // Commands are processed in order and the log only grows, so a read sees all earlier commands.
        Invariant.check(commitOffset >= lastCommitOffset, "machine-commit-order",
                "a response waits for offset %d, but the one before it for %d", commitOffset, lastCommitOffset);
        lastCommitOffset = commitOffset;
        long sizeBytes = ENTRY_BYTES + charge(response, reply);
        long number = sequence++;
        PendingResponse<A> pending = new PendingResponse<>(commitOffset, deadlineNanos, number, response, rejection,
                reply, userOf(reply.requester()), sizeBytes);
        if (commitOffset <= highWatermark) {
            pending.complete();
        } else {
            inOrder.put(number, pending);
            byDeadline.add(pending);
            bytesByUser.merge(pending.user(), sizeBytes, Long::sum);
            reply.whenAbandoned(() -> drop(number));
        }
    }

    private void drop(long number) {
        PendingResponse<?> pending = inOrder.get(number);
        if (pending != null) {
            remove(pending);
        }
    }

    private PendingResponse<?> remove(PendingResponse<?> pending) {
        inOrder.remove(pending.sequence());
        byDeadline.remove(pending);
        bytesByUser.merge(pending.user(), -pending.sizeBytes(),
                (bytes, less) -> bytes + less == 0 ? null : bytes + less);
        return pending;
    }

    /** Runs an action when an offset is committed. Actions have no timeout and do not count towards any limit. */
    public void whenCommitted(long commitOffset, Runnable action) {
        actions.add(new CommitAction(commitOffset, action));
    }

    /** Runs the actions and sends the responses up to the new high watermark. */
    public void committed(long newHighWatermark) {
        highWatermark = Math.max(highWatermark, newHighWatermark);
        while (!actions.isEmpty() && actions.peek().commitOffset() <= highWatermark) {
            actions.poll().action().run();
        }
        if (isResponding) {
            // A nested loop would need a stack frame for each waiting response.
            return;
        }
        isResponding = true;
        try {
            while (!inOrder.isEmpty() && oldest().commitOffset() <= highWatermark) {
                remove(oldest()).complete();
            }
        } finally {
            isResponding = false;
        }
    }

    private PendingResponse<?> oldest() {
        return inOrder.firstEntry().getValue();
    }

    /** Fails the responses that have timed out. Their decisions remain valid. */
    public void expire(long nowNanos, Rejection timedOut) {
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineNanos() <= nowNanos) {
            remove(byDeadline.first()).reject(timedOut);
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
            remove(oldest()).reject(why);
        }
        lastCommitOffset = 0;
        highWatermark = 0;
    }
}
