package dev.seedlog.machine;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Faults;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.StringTooLongException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replicated state machine on top of its log. When this node becomes the leader, the runner loads the state. It
 * then evaluates commands, appends and applies the resulting records, and holds the responses until the records are
 * committed. It discards all state when leadership is lost.
 *
 * <p>Evaluating a command does not modify any state, so the command can safely be rejected at any point before its
 * records are appended to the log. After that, only a leadership change or a disk error can remove its records. For the
 * same reason, an exception during evaluation fails only that command, whereas an exception while the command's records
 * and in-memory changes are being appended or applied stops the node (see {@link RequestFailures}).
 */
public final class StateMachineRunner<T> {

    /** A timer that runs later than this was delayed by a pause. Queued input is processed before sessions expire. */
    private static final long LATE_NANOS = 100_000_000;

    /** The delay before a timer's decision is repeated after a failed append. */
    private static final long RETRY_NANOS = 100_000_000;

    private final ReplicatedStateMachine<T> machine;
    private final StateMachineLog<T> log;
    private final StateMachineErrors rejections;
    private final Clock clock;
    private final Faults faults;
    private final RequestFailures failures;
    private final CommitQueue queue;
    private final DeferredReplies deferred = new DeferredReplies();
    private final Timer timer;
    private StateMachineStatus state = StateMachineStatus.IDLE;
    private int epoch;
    private long loadedEndOffset;
    private long armedForNanos = ReplicatedStateMachine.NEVER;
    private long retryAtNanos = Long.MIN_VALUE;
    private boolean graceGiven;
    private long lastRequest = DecisionPoint.NO_REQUEST;

    /**
     * A decision with its records split into batches. {@code batches} is null if a record exceeds the batch size limit.
     */
    private record Batched<T, A>(Decision<T, A> decision, @Nullable List<List<T>> batches) {
    }

    /**
     * Creates a host in the idle state.
     *
     * @param queueCapacity the maximum number of responses to the node's own commands that can wait for a commit
     */
    public StateMachineRunner(ReplicatedStateMachine<T> machine, StateMachineLog<T> log, StateMachineErrors rejections,
            Clock clock,
            Timers timers, Faults faults, RequestFailures failures, int queueCapacity) {
        this.machine = machine;
        this.log = log;
        this.rejections = rejections;
        this.clock = clock;
        this.faults = faults;
        this.failures = failures;
        this.queue = new CommitQueue(queueCapacity);
        this.timer = timers.create("machine", this::onTimer);
    }

    /** The current state. */
    public StateMachineStatus state() {
        return state;
    }

    /** The leader epoch; meaningless while idle. */
    public int epoch() {
        return epoch;
    }

    /** The number of responses that wait for a commit. */
    public int pendingResponses() {
        return queue.size();
    }

    /** This node became the leader. {@link #replay} follows for each record of the log, then {@link #loaded}. */
    public void begin(int leaderEpoch) {
        become(StateMachineStatus.LOADING);
        epoch = leaderEpoch;
        machine.reset();
    }

    /** Applies a record from the log. */
    public void replay(T record, long offset) {
        Invariant.check(state == StateMachineStatus.LOADING, "machine-replay-state", "replay in state " + state);
        machine.apply(record, offset);
    }

    /** Called after the entire log has been replayed. Commands are accepted once all of the log is committed. */
    public void loaded() {
        loadedEndOffset = log.endOffset();
        become(StateMachineStatus.CATCHING_UP);
        highWatermarkMoved();
    }

    /** The high watermark has advanced. */
    public void highWatermarkMoved() {
        if (state == StateMachineStatus.CATCHING_UP && log.highWatermark() >= loadedEndOffset) {
            become(StateMachineStatus.ACTIVE);
            if (carryOut(batched(machine.activate(point(DecisionPoint.NO_REQUEST)))) != null) {
                end();
            }
        }
        releaseCommitted();
    }

    /** The active state machine has started a timer outside a decision. */
    public void deadlineChanged() {
        arm();
    }

    /** The leadership or the log directory is lost: rejects all waiting requests and drops the state. */
    public void end() {
        if (state == StateMachineStatus.IDLE) {
            return;
        }
        become(StateMachineStatus.IDLE);
        timer.stop();
        armedForNanos = ReplicatedStateMachine.NEVER;
        retryAtNanos = Long.MIN_VALUE;
        graceGiven = false;
        machine.reset();
        deferred.rejectAll(rejections.notLeader());
        queue.abort(rejections.notLeader());
    }

    /**
     * Evaluates a command and executes the resulting decision.
     *
     * @param deadlineNanos the client's timeout on the monotonic clock
     * @param reply receives the response, either immediately or once the decision is committed
     */
    public <A> void submit(Command<T, A> command, long deadlineNanos, Reply<A> reply) {
        if (state != StateMachineStatus.ACTIVE) {
            reply.reject(state == StateMachineStatus.IDLE ? rejections.notLeader() : rejections.loading());
            return;
        }
        if (queue.isFullFor(reply.requester()) || faults.at("machine.queue.full")) {
            reply.reject(rejections.full());
            return;
        }
        long request = ++lastRequest;
        Batched<T, A> decided;
        try {
            Decision<T, A> decision = command.decide(point(request));
            if (!(command instanceof Command.Admitted)) {
                machine.admit(decision, command.user());
            }
            decided = batched(decision);
        } catch (RejectedException e) {
            // The reason may be uncommitted state, so the error waits for its commit.
            queue.holdRejection(log.endOffset(), deadlineNanos, e.rejection(), reply);
            releaseCommitted();
            return;
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            failures.contain("A command", machine.getClass().getSimpleName(), e);
            reply.reject(Rejection.of(ErrorCode.UNKNOWN_SERVER_ERROR));
            return;
        }
        try {
            carryOut(request, decided, deadlineNanos, reply);
            releaseCommitted();
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw InvariantViolation.interrupted("a command of " + machine.getClass().getSimpleName(), e);
        }
    }

    /** Executes the decision of a command. */
    private <A> void carryOut(long request, Batched<T, A> decided, long deadlineNanos, Reply<A> reply) {
        Rejection rejection = append(decided);
        if (rejection != null) {
            reply.reject(rejection);
        } else if (decided.decision().isDeferred()) {
            deferred.add(request, reply);
            respond(decided.decision(), deadlineNanos, null);
        } else {
            respond(decided.decision(), deadlineNanos, reply);
        }
    }

    /**
     * Executes a decision without a client.
     *
     * @return the error, if any
     */
    private @Nullable Rejection carryOut(Batched<T, ?> decided) {
        Rejection rejection = append(decided);
        if (rejection == null) {
            respond(decided.decision(), ReplicatedStateMachine.NEVER, null);
        }
        return rejection;
    }

    /** Sends the responses whose records are committed, and sets the timer for the others. */
    private void releaseCommitted() {
        if (state == StateMachineStatus.ACTIVE) {
            queue.committed(log.highWatermark());
            arm();
        }
    }

    /** Sends the response of the command, unless it is deferred, and those of deferred requests. */
    private <A> void respond(Decision<T, A> decision, long deadlineNanos, @Nullable Reply<A> own) {
        decision.commitActions().forEach(action -> queue.whenCommitted(log.endOffset(), action));
        // A callback may end the leadership, which would reject the replies that have not been taken yet.
        List<Decision.DeferredResponse> responses = decision.deferredResponses();
        List<Reply<Object>> replies = new ArrayList<>(responses.size());
        responses.forEach(response -> replies.add(deferred.take(response.request())));
        for (int i = 0; i < responses.size(); i++) {
            deliver(decision.kind(), deadlineNanos, responses.get(i).response(), responses.get(i).rejection(),
                    replies.get(i));
        }
        if (own != null) {
            deliver(decision.kind(), deadlineNanos, decision.response(), null, own);
        }
    }

    private <A> void deliver(Decision.Kind kind, long deadlineNanos, @Nullable A response,
            @Nullable Rejection rejection, Reply<A> reply) {
        if (state != StateMachineStatus.ACTIVE) {
            reply.reject(rejections.notLeader());
        } else if (kind == Decision.Kind.IMMEDIATE) {
            CommitQueue.charge(response, reply);
            PendingResponse.complete(response, rejection, reply);
        } else if (rejection == null) {
            queue.hold(log.endOffset(), deadlineNanos, response, reply);
        } else {
            queue.holdRejection(log.endOffset(), deadlineNanos, rejection, reply);
        }
    }

    /**
     * Appends and applies the records.
     *
     * @return the error, if any; after an error nothing has changed
     */
    private @Nullable Rejection append(Batched<T, ?> decided) {
        Decision<T, ?> decision = decided.decision();
        if (decision.records().isEmpty()) {
            decision.changes().forEach(Runnable::run);
            return null;
        }
        Rejection rejection = log.admit();
        if (rejection != null) {
            return rejection;
        }
        List<List<T>> batches = decided.batches();
        if (batches == null || (batches.size() > 1 && decision.kind() == Decision.Kind.ATOMIC)) {
            return rejections.tooLarge();
        }
        long offset = log.endOffset();
        for (List<T> batch : batches) {
            if (!log.tryAppend(epoch, batch)) {
                end();
                return rejections.notLeader();
            }
        }
        decision.changes().forEach(Runnable::run);
        for (T record : decision.records()) {
            machine.apply(record, offset);
            offset++;
        }
        return null;
    }

    /** Measures the records before anything changes, which finds those that cannot be encoded. */
    private <A> Batched<T, A> batched(Decision<T, A> decision) {
        return new Batched<>(decision, decision.records().isEmpty() ? List.of() : batches(decision.records()));
    }

    /**
     * Splits records into the fewest batches.
     *
     * @return null if a record is larger than a batch may be
     */
    private @Nullable List<List<T>> batches(List<T> records) {
        List<List<T>> batches = new ArrayList<>();
        List<T> batch = new ArrayList<>();
        long batchBytes = 0;
        for (T record : records) {
            int sizeBytes = sizeBytes(record);
            if (sizeBytes > log.maxBatchBytes()) {
                return null;
            }
            if (batch.size() >= log.maxBatchRecords() || batchBytes + sizeBytes > log.maxBatchBytes()) {
                batches.add(batch);
                batch = new ArrayList<>();
                batchBytes = 0;
            }
            batch.add(record);
            batchBytes += sizeBytes;
        }
        batches.add(batch);
        return batches;
    }

    /** A record is too large if one of its strings is. Decisions join strings of clients, which may be the longest. */
    private int sizeBytes(T record) {
        try {
            return log.sizeBytes(record);
        } catch (StringTooLongException e) {
            return Integer.MAX_VALUE;
        }
    }

    private void onTimer() {
        if (state != StateMachineStatus.ACTIVE) {
            return;
        }
        long now = clock.nanoTime();
        if (now - armedForNanos > LATE_NANOS && !graceGiven) {
            // The node was paused. The messages that arrived in the meantime are processed before this timer runs
            // again.
            graceGiven = true;
            timer.startIn(0);
            return;
        }
        graceGiven = false;
        armedForNanos = ReplicatedStateMachine.NEVER;
        queue.expire(now, rejections.timedOut());
        if (machine.nextDeadlineNanos() <= now && retryAtNanos <= now) {
            Batched<T, ?> decided = decideDeadline();
            if (decided == null || carryOut(decided) != null) {
                retryAtNanos = now + RETRY_NANOS;
            } else {
                boolean isEmpty = decided.decision().records().isEmpty() && decided.decision().changes().isEmpty();
                // Otherwise the timer would immediately fire again, in an endless loop.
                Invariant.check(!isEmpty || machine.nextDeadlineNanos() > now, "machine-deadline",
                        "a deadline has passed without a decision");
            }
        }
        releaseCommitted();
    }

    /** The decision of the expired timer; null if it has failed. */
    private @Nullable Batched<T, ?> decideDeadline() {
        try {
            return batched(machine.onDeadline(point(DecisionPoint.NO_REQUEST)));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            failures.contain("A timer's decision", machine.getClass().getSimpleName(), e);
            return null;
        }
    }

    private void arm() {
        long deadline = Math.min(Math.max(machine.nextDeadlineNanos(), retryAtNanos), queue.nextDeadlineNanos());
        if (graceGiven) {
            return;
        }
        if (deadline == ReplicatedStateMachine.NEVER) {
            timer.stop();
        } else if (deadline != armedForNanos || !timer.armed()) {
            timer.startIn(Math.max(0, deadline - clock.nanoTime()));
        }
        armedForNanos = deadline;
    }

    private DecisionPoint point(long request) {
        return new DecisionPoint(epoch, log.endOffset(), log.highWatermark(), clock.nanoTime(), clock.clusterMillis(),
                clock.expiryMillis(), request);
    }

    private void become(StateMachineStatus next) {
        Invariant.check(state.canBecome(next), "machine-state", state + " cannot become " + next);
        state = next;
    }
}
