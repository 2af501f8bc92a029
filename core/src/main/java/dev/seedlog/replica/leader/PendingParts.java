package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits on several partitions, like a delayed operation in Kafka. Each partition finishes exactly once:
 * immediately, when it reaches the requested offset, when the leadership ends, or when the request times out. The
 * request completes when all partitions have finished.
 *
 * @param <P> the state of one partition
 */
abstract class PendingParts<P extends PendingParts.Part> {

    /** The completion callback; null once the request has ended. */
    private @Nullable Runnable onComplete;
    private List<P> parts = new ArrayList<>();
    private @Nullable Timer timeout;
    private int waitingParts;

    PendingParts(Runnable onComplete) {
        this.onComplete = onComplete;
    }

    /** The state of one partition of the request. */
    abstract static class Part {
        private final @Nullable PartitionLeader leader;
        private ErrorCode error;
        private boolean waiting;

        Part(@Nullable PartitionLeader leader, ErrorCode error) {
            this.leader = leader;
            this.error = error;
        }

        /** NONE if the partition succeeded. */
        public ErrorCode error() {
            return error;
        }

        /** The partition; null if it was not found. */
        public @Nullable PartitionLeader leader() {
            return leader;
        }

        /** The leader of a part that was not rejected. */
        public PartitionLeader requireLeader() {
            return requireNonNull(leader());
        }
    }

    /** Whether the partition has reached the requested offset. */
    abstract boolean isReached(P part);

    /** The error code of a partition that has reached its offset. */
    abstract ErrorCode resultOf(P part);

    /** The name of the request's timer. */
    abstract String name();

    P add(P part) {
        parts.add(part);
        return part;
    }

    /** Starts waiting, after all partitions have been added. Completes immediately if no partition has to wait. */
    public void begin(Timers timers, long timeoutNanos) {
        for (P part : parts) {
            if (part.error() == ErrorCode.NONE) {
                begin(part);
            }
        }
        if (waitingParts == 0) {
            complete();
        } else {
            timeout = timers.create(name(), this::onTimeout);
            timeout.startIn(timeoutNanos);
        }
    }

    private void begin(P part) {
        Part state = part;
        if (part.requireLeader().ended() != null) {
            // The log directory failed while another partition of the request was handled. No later event would
            // complete this partition.
            state.error = part.requireLeader().ended();
        } else if (isReached(part)) {
            state.error = resultOf(part);
        } else {
            state.waiting = true;
            waitingParts++;
            part.requireLeader().await(new PartWaiter(part));
        }
    }

    /**
     * Waits for one partition, so that handling a change takes constant time even in a request with thousands of
     * partitions.
     */
    private final class PartWaiter implements Waiter {
        private final P part;

        private PartWaiter(P part) {
            this.part = part;
        }

        @Override
        public void moved(ServedPartition partition) {
            if (isReached(part)) {
                decide(part, resultOf(part));
                completeIfDecided();
            }
        }

        @Override
        public void aborted(ServedPartition partition, ErrorCode why) {
            decide(part, why);
            completeIfDecided();
        }

        @Override
        public boolean done() {
            Part state = part;
            return !state.waiting;
        }
    }

    /** Called for each partition that is still waiting when the request times out. */
    void expired(Part part) {
        // Overridden by requests that count their timeouts.
    }

    private void onTimeout() {
        for (Part part : parts) {
            if (part.waiting) {
                expired(part);
                decide(part, ErrorCode.REQUEST_TIMED_OUT);
            }
        }
        completeIfDecided();
    }

    private void decide(Part part, ErrorCode error) {
        part.waiting = false;
        part.error = error;
        waitingParts--;
    }

    private void completeIfDecided() {
        if (waitingParts == 0 && onComplete != null) {
            complete();
        }
    }

    /** Stops waiting without a result, because the client has disconnected. */
    public void abandon() {
        for (Part part : parts) {
            part.waiting = false;
        }
        end();
    }

    private void complete() {
        Runnable then = onComplete;
        end();
        requireNonNull(then).run();
    }

    /**
     * Drops the references to the request, because finished waiters may stay in a partition's wait list until it
     * changes.
     */
    private void end() {
        onComplete = null;
        parts = List.of();
        if (timeout != null) {
            timeout.stop();
        }
    }
}
