package dev.seedlog.share;

/** The state of a record in a share partition. The ordinals match the ids in Kafka's messages and records. */
public enum RecordState {
    /** A member can acquire the record. */
    AVAILABLE,
    /** A member holds the lock. This state is never stored. */
    ACQUIRED,
    /** A member has accepted the record. */
    ACKNOWLEDGED,
    /** The record is on its way to the dead-letter topic (KIP-1191). */
    ARCHIVING,
    /** The record was rejected, has reached the delivery limit, or is no longer in the log. */
    ARCHIVED;

    private static final RecordState[] ALL = values();

    /** The state with a stored number. A lock or an unknown state counts as AVAILABLE, so no record is skipped. */
    static RecordState ofStored(byte id) {
        return id > ACQUIRED.ordinal() && id < ALL.length ? ALL[id] : AVAILABLE;
    }

    byte id() {
        return (byte) ordinal();
    }

    /** Whether the state never changes again. */
    public boolean isFinal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
