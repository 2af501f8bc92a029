package dev.seedlog.log;

/** Thrown when a lookup needs data that is still being loaded from the disk or the object store. Retry it later. */
public final class NotLoadedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotLoadedException() {
        super(null, null, false, false);
    }
}
