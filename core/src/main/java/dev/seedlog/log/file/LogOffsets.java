package dev.seedlog.log.file;

/**
 * The offsets that the log directory's checkpoints store for one log.
 *
 * @param recoveryPoint all records below it are flushed; {@link #NOT_KNOWN} if the checkpoint was lost and the entire
 *     log has not been flushed since
 * @param logStartOffset the first offset that may be read
 * @param highWatermark all records below it are committed
 */
public record LogOffsets(long recoveryPoint, long logStartOffset, long highWatermark) {

    /** The recovery point of a log whose checkpoint is lost. */
    public static final long NOT_KNOWN = -1;
}
