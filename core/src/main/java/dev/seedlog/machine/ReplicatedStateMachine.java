package dev.seedlog.machine;

import org.jspecify.annotations.Nullable;

/**
 * A replicated state machine, such as the controller or a coordinator. Its durable state is derived from log records,
 * so a new leader rebuilds that state by replaying the log. Its volatile state, such as sessions and timers, is never
 * written to the log: it is updated through {@link Decision#changes()} and is lost when leadership changes.
 */
public interface ReplicatedStateMachine<T> {

    /** No deadline. */
    long NEVER = Long.MAX_VALUE;

    /** Clears the state. */
    void reset();

    /** Applies a record. Records come in the order of the log, and none is rejected. */
    void apply(T record, long offset);

    /**
     * Checks a command's decision against the state machine's {@link StateBudget} before anything is appended.
     * Decisions triggered by timers are not checked.
     *
     * @param user the {@link Command#user()} of the command
     * @throws RejectedException if the state would grow beyond its limit
     */
    void admit(Decision<T, ?> decision, @Nullable String user);

    /**
     * Called when this node becomes the active leader, once the entire log is applied and committed. Sessions restart
     * with their full timeouts, since no node received heartbeats in the meantime.
     *
     * @return the records to append before the first command
     */
    Decision<T, ?> activate(DecisionPoint at);

    /** The time of the next {@link #onDeadline} on the monotonic clock, or {@link #NEVER}. */
    long nextDeadlineNanos();

    /** Decides on expired timers. */
    Decision<T, ?> onDeadline(DecisionPoint at);
}
