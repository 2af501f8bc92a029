package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.replica.leader.TurnBudget.Progress;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queues produced batches that cannot be processed within the work limit ({@link TurnBudget}) of the event loop
 * iteration in which they arrive. Later batches for the same partition queue behind them, to preserve order. Only
 * deferred batches have to be copied out of the receive buffer.
 */
public final class DeferredAppends {
    /**
     * The limit for batches from closed connections, which no client's memory budget covers. Excess batches are
     * dropped.
     */
    private static final long MAX_ABANDONED_BYTES = 8L * 1024 * 1024;
    /** The estimated memory overhead of a batch from a closed connection, excluding its records. */
    private static final int WAITING_BYTES = 1024;
    private static final AppendOutcome DENIED = AppendOutcome.rejected(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
    private static final AppendOutcome FAILED = AppendOutcome.rejected(ErrorCode.UNKNOWN_SERVER_ERROR, null);

    private final LeaderAppender appender;
    private final Grants grants;
    private final TurnBudget budget;
    private final Map<PartitionLeader, Queue> queues = new LinkedHashMap<>();
    private long abandonedBytes;

    /**
     * One partition's records from a Produce request.
     *
     * @param grant renewed before each step, so that removing an ACL also denies queued batches
     * @param verification allows the batch to start a transaction; null if the batch needed no verification
     */
    public record Batch(RequestContext request, Grant grant, BufferSlice records, Acks acks,
            @Nullable TransactionVerification verification) {
    }

    /** Starts without batches. */
    public DeferredAppends(LeaderAppender appender, TurnBudget budget, Grants grants) {
        this.grants = grants;
        this.appender = appender;
        this.budget = budget;
    }

    /** Whether a new batch for the partition may be processed in this event loop iteration. */
    public boolean mayAttempt(PartitionLeader leader) {
        return !budget.isSpent() && (queues.isEmpty() || !queues.containsKey(leader));
    }

    /**
     * Appends a batch in a later event loop iteration.
     *
     * @param wasAttempted whether its append has returned {@link AppendOutcome#UNFINISHED}
     * @param then receives the outcome, unless the client has disconnected
     */
    public void add(PartitionLeader leader, Batch batch, boolean wasAttempted, Consumer<AppendOutcome> then) {
        Queue queue = queues.get(leader);
        if (queue == null) {
            queue = new Queue(leader);
            queues.put(leader, queue);
            budget.defer(queue, wasAttempted ? Progress.NEXT_SLICE : Progress.NEXT_STEP);
        }
        Waiting waiting = new Waiting(batch, batch.request.guardCallback(then));
        queue.batches.add(waiting);
        Queue own = queue;
        batch.request.whenAbandoned(() -> own.abandon(waiting));
    }

    /** A batch with its own copy of the records. */
    private static final class Waiting {
        private final RequestContext request;
        private final Grant grant;
        private final Acks acks;
        private final @Nullable TransactionVerification verification;
        private final Consumer<AppendOutcome> then;
        /** Null when the batch is dropped or complete. */
        private @Nullable BufferSlice records;
        private long abandonedBytes;

        private Waiting(Batch batch, Consumer<AppendOutcome> then) {
            this.request = batch.request;
            // A batch that has waited for its verification is a copy already.
            this.records = batch.verification != null ? batch.records : request.holdCopy(batch.records);
            this.grant = batch.grant;
            this.acks = batch.acks;
            this.verification = batch.verification;
            this.then = then;
        }
    }

    /** The batches of one partition, in the order of their arrival. */
    private final class Queue implements TurnBudget.Task {
        private final PartitionLeader leader;
        private final Set<Waiting> batches = new LinkedHashSet<>();
        private @Nullable Waiting inSlices;

        private Queue(PartitionLeader leader) {
            this.leader = leader;
        }

        /**
         * Keeps a disconnected client's batch if possible. A producer with acks=0 may disconnect immediately after
         * sending, and still expects its batches to be appended.
         */
        private void abandon(Waiting waiting) {
            if (waiting.records == null) {
                return;
            }
            if (abandonedBytes < MAX_ABANDONED_BYTES) {
                waiting.abandonedBytes = WAITING_BYTES
                        + Math.max(waiting.records.lengthBytes(), waiting.request.requestBytes());
                abandonedBytes += waiting.abandonedBytes;
            } else {
                batches.remove(waiting);
                waiting.records = null;
            }
        }

        @Override
        public Progress attempt() {
            return run(first -> leader.append(requireNonNull(first.records), first.acks, first.request.version(),
                    first.verification));
        }

        @Override
        public Progress slice() {
            return run(first -> {
                BatchPreparation preparation = appender.slicedPreparation();
                if (inSlices != first) {
                    inSlices = first;
                    preparation.begin(leader.log().partition().topic(), leader.settings(),
                            requireNonNull(first.records),
                            first.request.version());
                }
                return appender.continueAppend(leader, preparation, first.acks, first.verification);
            });
        }

        private Progress run(Function<Waiting, AppendOutcome> append) {
            if (!batches.isEmpty()) {
                Waiting first = batches.iterator().next();
                AppendOutcome[] outcome = {FAILED};
                first.request
                        .resume(() -> outcome[0] = grants.renew(first.grant) == null ? DENIED : append.apply(first));
                if (outcome[0] == AppendOutcome.UNFINISHED) {
                    return Progress.NEXT_SLICE;
                }
                batches.remove(first);
                first.records = null;
                abandonedBytes -= first.abandonedBytes;
                first.then.accept(outcome[0]);
            }
            if (inSlices != null) {
                inSlices = null;
                appender.release(appender.slicedPreparation());
            }
            if (batches.isEmpty()) {
                queues.remove(leader);
            }
            return batches.isEmpty() ? Progress.COMPLETE : Progress.NEXT_STEP;
        }
    }
}
