package dev.seedlog.log.append;

/**
 * The result of an append. The batches are in the log only after the write at the end of the turn; if that write fails,
 * all results of the turn are void.
 *
 * @param status appended, or the reason why not
 * @param baseOffset the first record's offset, or -1
 * @param lastOffset the last record's offset, or -1
 * @param timestampMs the largest timestamp of the batches; for a duplicate, that of the first attempt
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
