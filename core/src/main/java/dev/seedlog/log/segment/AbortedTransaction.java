package dev.seedlog.log.segment;

/**
 * An aborted transaction. Consumers with read_committed skip the producer's batches from {@code firstOffset} to the
 * marker at {@code lastOffset}.
 *
 * @param producerId the producer of the transaction
 * @param firstOffset the offset of the transaction's first record
 * @param lastOffset the offset of the abort marker
 * @param lastStableOffset the last stable offset at the time of the abort, which lets index searches stop early
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
}
