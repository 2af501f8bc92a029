package dev.seedlog.histories;

import java.util.List;

/**
 * A valid operation order (linearization) for a history's longest linearizable prefix. The prefix may have other
 * linearizations too.
 *
 * @param length the number of operations in the linearization
 * @param lastSteps the linearization's last operations, in the order in which they take effect
 * @param impossible the invocation index of the first operation that cannot be linearized; that operation's completion
 *     ends the prefix
 */
public record ValidOrder(int length, List<Step> lastSteps, long impossible) {

    /**
     * An operation in the order.
     *
     * @param invocation the index of its invocation
     * @param state the value of the register after it, in EDN
     */
    public record Step(long invocation, String state) {
    }

    /** Copies the list. */
    public ValidOrder {
        lastSteps = List.copyOf(lastSteps);
    }
}
