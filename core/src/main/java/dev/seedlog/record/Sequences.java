package dev.seedlog.record;

/** Arithmetic on producer sequence numbers, which wrap around to 0 after {@link Integer#MAX_VALUE} (KIP-98). */
public final class Sequences {

    private static final int HALF = 1 << 30;

    private Sequences() {
    }

    /** The sequence number {@code increment} records later; both arguments are at least 0. */
    public static int increment(int sequence, int increment) {
        if (sequence > Integer.MAX_VALUE - increment) {
            return increment - (Integer.MAX_VALUE - sequence) - 1;
        }
        return sequence + increment;
    }

    /** The sequence number {@code decrement} records earlier; both arguments are at least 0. */
    public static int decrement(int sequence, int decrement) {
        if (sequence < decrement) {
            return Integer.MAX_VALUE - (decrement - sequence) + 1;
        }
        return sequence - decrement;
    }

    /** Whether a sequence number is earlier than another one that is less than 2^30 records away. */
    public static boolean isBefore(int sequence, int other) {
        return sequence != other && decrement(other, sequence) < HALF;
    }

    /** Whether {@code next} directly follows {@code last}. */
    public static boolean follows(int last, int next) {
        return next == increment(last, 1);
    }
}
