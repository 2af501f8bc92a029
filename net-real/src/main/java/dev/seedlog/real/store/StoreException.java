package dev.seedlog.real.store;

import dev.seedlog.env.store.StoreError;

/** Thrown when a {@link BlockingStore} call fails. The message is a single line and contains no secrets. */
public final class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final StoreError.Kind kind;

    public StoreException(StoreError.Kind kind, String reason) {
        super(reason);
        this.kind = kind;
    }

    /** A get has found no object. */
    public static StoreException noObject() {
        return new StoreException(StoreError.Kind.NOT_FOUND, "there is no such object");
    }

    /** A part belongs to an upload that was aborted. */
    public static StoreException aborted() {
        return new StoreException(StoreError.Kind.NOT_FOUND, "the upload was aborted");
    }

    /** The condition of a put does not hold. */
    public static StoreException conditionFailed() {
        return new StoreException(StoreError.Kind.CONDITION_FAILED, "the object is not in the expected state");
    }

    public StoreError.Kind kind() {
        return kind;
    }
}
