package dev.seedlog.env;

/** Rare paths that the simulator can force from inside production code (FoundationDB's "buggify"). */
@FunctionalInterface
public interface Faults {

    /** Never forces a path, as in production. */
    Faults NONE = id -> false;

    /** Whether to take the rare path {@code id} now. */
    boolean at(String id);

    /** Whether this process speaks the protocol of an old Kafka. The result never changes. */
    default boolean imitatesKafka() {
        return false;
    }
}
