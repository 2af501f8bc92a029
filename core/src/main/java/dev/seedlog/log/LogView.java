package dev.seedlog.log;

/** A log, whether it is loaded or still in recovery, as the classes see it that find and track its damage. */
public interface LogView {

    /** The partition's directory. */
    String directory();

    LogKind kind();

    long logStartOffset();

    /** The offset after the last record; during recovery, as far as it is known. */
    long logEndOffset();

    boolean isClosed();
}
