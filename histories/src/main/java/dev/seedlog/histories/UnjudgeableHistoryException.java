package dev.seedlog.histories;

/** A valid history that the checkers cannot decide, for example because a value is sent twice. */
public final class UnjudgeableHistoryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * @param index the index of the entry that is the reason
     */
    public UnjudgeableHistoryException(long index, String what) {
        super("operation " + index + ": " + what);
    }
}
