package dev.seedlog.histories;

import java.util.Objects;

/**
 * An entry in an operation history: the invocation or the completion of an operation.
 *
 * @param index the entry's position in the history; indexes increase
 * @param timeNanos the entry's timestamp, which never decreases; virtual time in a simulation
 * @param process the client process number, or {@link #NEMESIS}
 * @param type invocation or kind of completion
 * @param f the function
 * @param value the argument or the result
 * @param extras additional attributes
 */
public record Op(long index, long timeNanos, int process, OpType type, F f, OpValue value, Extras extras) {

    /** The process that injects faults and records guarantees. */
    public static final int NEMESIS = -1;

    /** Validates the process and requires all objects. */
    public Op {
        Objects.requireNonNull(type);
        Objects.requireNonNull(f);
        Objects.requireNonNull(value);
        Objects.requireNonNull(extras);
        if (process < NEMESIS) {
            throw new IllegalArgumentException("process " + process);
        }
    }

    /** The name of the client, or else {@code process 3}. */
    public String client() {
        return extras.get(Extras.CLIENT) instanceof String name ? name : "process " + process;
    }

    /** Whether this is an entry of the nemesis. */
    public boolean isNemesis() {
        return process == NEMESIS;
    }
}
