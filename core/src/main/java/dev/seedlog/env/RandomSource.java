package dev.seedlog.env;

/**
 * The only source of randomness for broker code. Each component forks its own named stream, so that adding a random
 * choice to one component does not change the numbers that other components get.
 */
public interface RandomSource {

    /** A random 64-bit number. Outside the simulator it is unpredictable, so it is suitable for secrets. */
    long nextLong();

    /**
     * A uniform random number from 0 to {@code bound - 1}.
     *
     * @throws IllegalArgumentException if the bound is not positive
     */
    default int nextInt(int bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("bound " + bound + " is not positive");
        }
        // Rejection sampling keeps the distribution uniform.
        int bits = (int) (nextLong() >>> 33);
        int value = bits % bound;
        while (bits - value + (bound - 1) < 0) {
            bits = (int) (nextLong() >>> 33);
            value = bits % bound;
        }
        return value;
    }

    /** An independent stream. It only depends on this stream's seed and on the name. */
    RandomSource fork(String stream);
}
