package dev.seedlog.log.append;

/**
 * The result of an append. The batches become part of the log only when they are written at the end of the event loop
 * iteration. If that write fails, all append results from the iteration are invalid.
 *
 * @param status whether the batches were accepted, or why they were rejected
 * @param baseOffset the first record's offset, or -1
 * @param lastOffset the last record's offset, or -1
 * @param timestampMs the largest timestamp in the batches; for a duplicate, the timestamp of the original append
 */
public record AppendResult(AppendStatus status, long baseOffset, long lastOffset, long timestampMs) {

    /** The result of a rejected append. */
    public static AppendResult rejected(AppendStatus status) {
        return new AppendResult(status, -1, -1, -1);
    }

    /** Whether the records are, or will be, in the log. */
    public boolean isInLog() {
        return status == AppendStatus.APPENDED || status == AppendStatus.DUPLICATE;
    }
}
