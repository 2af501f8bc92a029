package dev.seedlog.histories.edn;

import java.io.IOException;

/** Thrown when a file is not a valid history. */
public final class UnreadableHistoryException extends IOException {

    private static final long serialVersionUID = 1;

    private final long line;

    /**
     * @param line the line, counted from 1
     */
    public UnreadableHistoryException(long line, String what) {
        super("line " + line + ": " + what);
        this.line = line;
    }

    /** The line, counted from 1. */
    public long line() {
        return line;
    }
}
