package dev.seedlog.histories;

/** Thrown when a history is well-formed but cannot be checked, for example because the same value is sent twice. */
public final class UncheckableHistoryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * @param index the index of the entry that is the reason
     */
    public UncheckableHistoryException(long index, String what) {
        super("operation " + index + ": " + what);
    }
}
