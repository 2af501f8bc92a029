package dev.seedlog.env;

/**
 * Fault injection points in production code. They let the simulator trigger legal but rarely executed code paths, like
 * FoundationDB's "buggify".
 */
@FunctionalInterface
public interface Faults {

    /** Never triggers a rare path. Production nodes use this instance. */
    Faults NONE = id -> false;

    /** Whether to take the rare path {@code id} now. */
    boolean at(String id);

    /** Whether this process speaks the protocol of an old Kafka. The result never changes. */
    default boolean imitatesKafka() {
        return false;
    }
}
