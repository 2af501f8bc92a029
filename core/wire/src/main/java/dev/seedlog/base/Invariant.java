package dev.seedlog.base;

import java.util.Locale;

/**
 * Checks internal invariants. The checks are always enabled, including in production. A violation indicates a bug or a
 * hardware fault, and acknowledged data would be at risk if the node kept running.
 *
 * <p>Use an invariant if continuing would corrupt durable state. State other preconditions and postconditions with
 * {@code assert}, which runs in tests and in the simulator, but not on production nodes. Neither kind of check may
 * depend on the validity of a request or a file: invalid input gets an error response.
 *
 * <p>An id is a literal of lowercase words, such as {@code raft-commit}, so that a search for the logged id finds the
 * check. In comments, "Raft 5.3" is a section of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm" (extended version, 2014).
 */
public final class Invariant {

    private Invariant() {
    }

    /**
     * Checks a condition.
     *
     * @throws InvariantViolation if it does not hold
     */
    @Contract("false, _, _ -> fail")
    public static void check(boolean holds, String id, String what) {
        if (!holds) {
            throw new InvariantViolation(id, what);
        }
    }

    /**
     * Checks a condition on two numbers. Does not allocate if it holds.
     *
     * @param what the error message, with a {@code %d} for each number
     * @throws InvariantViolation if it does not hold
     */
    @Contract("false, _, _, _, _ -> fail")
    public static void check(boolean holds, String id, String what, long first, long second) {
        if (!holds) {
            throw new InvariantViolation(id, String.format(Locale.ROOT, what, first, second));
        }
    }

    /**
     * Checks a condition on a partition, which the error message names.
     *
     * @throws InvariantViolation if it does not hold
     */
    @Contract("false, _, _, _ -> fail")
    public static void check(boolean holds, String id, TopicPartition partition, String what) {
        if (!holds) {
            throw new InvariantViolation(id, partition + ": " + what);
        }
    }

    /**
     * Checks a condition on two numbers of a partition. Does not allocate if it holds.
     *
     * @param what the error message, with a {@code %d} for each number
     * @throws InvariantViolation if it does not hold
     */
    @Contract("false, _, _, _, _, _ -> fail")
    public static void check(boolean holds, String id, TopicPartition partition, String what, long first,
            long second) {
        if (!holds) {
            throw new InvariantViolation(id, partition + ": " + String.format(Locale.ROOT, what, first, second));
        }
    }
}
