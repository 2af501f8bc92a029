package dev.seedlog.simworld.engine;

import dev.seedlog.env.RandomSource;

/** Helpers for random numbers. */
public final class RandomValues {

    private static final int PERMILLE = 1000;

    private RandomValues() {
    }

    /** A number from {@code min} to {@code max}, both included. */
    public static long between(RandomSource random, long min, long max) {
        if (max <= min) {
            return min;
        }
        long span = max - min + 1;
        if (span > 0 && span <= Integer.MAX_VALUE) {
            return min + random.nextInt((int) span);
        }
        return min + Long.remainderUnsigned(random.nextLong(), span);
    }

    /** True with this probability, in thousandths. Consumes no random number for 0 and 1000. */
    public static boolean chance(RandomSource random, int permille) {
        return permille > 0 && (permille >= PERMILLE || random.nextInt(PERMILLE) < permille);
    }
}
