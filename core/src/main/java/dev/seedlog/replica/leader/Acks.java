package dev.seedlog.replica.leader;

import org.jspecify.annotations.Nullable;

/** The {@code acks} setting of a producer. */
public enum Acks {
    /** acks=0: the producer gets no response. */
    NONE,
    /** acks=1: the leader has appended the records. */
    LEADER,
    /** acks=all: all in-sync replicas have the records. */
    ALL;

    /** The constant for the {@code acks} field of a request; null if the value is invalid. */
    public static @Nullable Acks forValue(short value) {
        return switch (value) {
            case 0 -> NONE;
            case 1 -> LEADER;
            case -1 -> ALL;
            default -> null;
        };
    }
}
