package dev.seedlog.sim.workload.history;

/** Builds record values that are unique within a run, by combining a producer number and a counter. */
public final class Values {

    private static final int COUNTER_BITS = 40;
    private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;

    private Values() {
    }

    /** The value of a producer's record. */
    public static long of(int producer, long counter) {
        return ((long) producer << COUNTER_BITS) | counter;
    }

    public static int producer(long value) {
        return (int) (value >>> COUNTER_BITS);
    }

    /** The counter in a value. */
    public static long counter(long value) {
        return value & COUNTER_MASK;
    }

    /** The text {@code producer:counter}. */
    public static String text(long value) {
        return producer(value) + ":" + counter(value);
    }
}
