package dev.seedlog.record;

/**
 * Thrown when the records in a batch are malformed or exceed a size or memory limit. The exception omits the stack
 * trace, because a client can trigger it arbitrarily often.
 */
public final class BadBatchException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final BatchError error;

    /** Describes the defect. */
    public BadBatchException(BatchError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** The kind of defect. */
    public BatchError error() {
        return error;
    }
}
