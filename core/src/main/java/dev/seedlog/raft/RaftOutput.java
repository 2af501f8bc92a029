package dev.seedlog.raft;

import java.util.List;

/**
 * What the Raft state machine returns after processing one input.
 *
 * @param effects the I/O operations for the caller to perform, in order
 * @param nextDeadlineNanos the time for the next {@link RaftInput.TimerFired}, or {@link #NO_DEADLINE}; replaces the
 *     previous deadline
 */
public record RaftOutput(List<RaftEffect> effects, long nextDeadlineNanos) {

    /** No timer is needed. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;
}
