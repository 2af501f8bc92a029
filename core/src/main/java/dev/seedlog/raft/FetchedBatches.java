package dev.seedlog.raft;

import java.util.List;

/**
 * The validated record batches of a Fetch response.
 *
 * @param baseOffset the offset of the first record
 * @param endOffset the offset after the last record; {@code baseOffset} without records
 * @param lastEpoch the epoch of the last batch
 * @param controls the control records in the batches, by offset
 * @param payload the batches
 */
public record FetchedBatches(long baseOffset, long endOffset, int lastEpoch, List<ControlRecord> controls,
        RecordsPayload payload) {

    /** No batches. */
    public static final FetchedBatches NONE = new FetchedBatches(0, 0, -1, List.of(), () -> 0);

    /** Whether there are no records. */
    public boolean isEmpty() {
        return endOffset <= baseOffset;
    }
}
