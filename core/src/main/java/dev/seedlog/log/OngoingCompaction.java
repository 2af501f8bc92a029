package dev.seedlog.log;

/** Callbacks through which a log tells a running compaction that the log was truncated or closed. */
public interface OngoingCompaction {

    /** The end of the compacted range, exclusive. */
    long endOffset();

    /** The log was truncated within the compacted range: the compacted segments must not be used. */
    void abandon();

    /** Called when the log closes. Recovery later deletes unfinished files or completes the segment swap. */
    void stop();
}
