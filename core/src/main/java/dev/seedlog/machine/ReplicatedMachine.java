package dev.seedlog.machine;

import org.jspecify.annotations.Nullable;

/**
 * The state of a controller or a coordinator. Its durable part is derived from the records of a log, so a new leader
 * rebuilds it by replay. Its volatile part, such as sessions and timers, is in no record. {@link Decision#changes()}
 * update that part, and it is lost with the leadership.
 */
public interface ReplicatedMachine<T> {

    /** No deadline. */
    long NEVER = Long.MAX_VALUE;

    /** Clears the state. */
    void reset();

    /** Applies a record. Records come in the order of the log, and none is rejected. */
    void apply(T record, long offset);

    /**
     * Checks a command's decision against the {@link StateBudget} of the machine, before anything is appended.
     * Decisions of timers are not checked.
     *
     * @param user the {@link Command#user()} of the command
     * @throws RejectedException if the state would grow beyond its limit
     */
    void admit(Decision<T, ?> decision, @Nullable String user);

    /**
     * This node became the active leader: the whole log is applied and committed. Sessions restart with their full
     * timeouts, since no node received heartbeats in the meantime.
     *
     * @return the records to append before the first command
     */
    Decision<T, ?> activate(DecisionPoint at);

    /** The time of the next {@link #onDeadline} on the monotonic clock, or {@link #NEVER}. */
    long nextDeadlineNanos();

    /** Decides on expired timers. */
    Decision<T, ?> onDeadline(DecisionPoint at);
}
