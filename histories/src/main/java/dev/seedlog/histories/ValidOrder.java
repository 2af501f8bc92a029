package dev.seedlog.histories;

import java.util.List;

/**
 * A linearization of the longest linearizable prefix of a history. The prefix may have other linearizations too.
 *
 * @param length the number of its operations
 * @param lastSteps its last operations, in the order in which they take effect
 * @param impossible the index of the invocation of the first impossible operation, whose completion ends the prefix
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
