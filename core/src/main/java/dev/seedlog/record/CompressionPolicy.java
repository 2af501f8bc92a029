package dev.seedlog.record;

/**
 * The value of a topic's {@code compression.type}.
 *
 * @param keepsProducers whether batches keep the producer's compression type
 * @param target the compression type to convert batches to; {@link Compression#NONE} if the producer's type is kept
 */
public record CompressionPolicy(boolean keepsProducers, Compression target) {

    /** Keeps the producer's compression type. This is the default. */
    public static final CompressionPolicy PRODUCER = new CompressionPolicy(true, Compression.NONE);

    private static final String PRODUCER_NAME = "producer";
    private static final String NONE_NAME = "uncompressed";

    /** Recompresses batches of other types. */
    public static CompressionPolicy of(Compression target) {
        return new CompressionPolicy(false, target);
    }

    /**
     * Parses {@code compression.type}.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public static CompressionPolicy forConfigName(String name) {
        if (name.equals(PRODUCER_NAME)) {
            return PRODUCER;
        }
        if (name.equals(NONE_NAME)) {
            return of(Compression.NONE);
        }
        if (name.equals(Compression.NONE.configName())) {
            throw new IllegalArgumentException("'none' is not a valid compression type for a topic: use uncompressed");
        }
        return of(Compression.forConfigName(name));
    }

    /** The compression type in the log for a received batch. */
    public Compression storedAs(Compression received) {
        return keepsProducers ? received : target;
    }
}
