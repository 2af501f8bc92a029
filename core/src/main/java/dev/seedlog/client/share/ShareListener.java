package dev.seedlog.client.share;

import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import java.util.SortedSet;

/**
 * Callbacks of a {@link ShareConsumer}. Each request causes {@link #onSent}, then {@link #onAcknowledged} for each of
 * its partitions with acknowledgements, then {@link #onRecord} for each record, and at last {@link #onCompleted}. A
 * request without a response has the error NETWORK_EXCEPTION; {@link ClientShareRequest#isRejection} classifies the
 * others.
 */
public interface ShareListener {

    /** The consumer has acquired a record. The reader is only valid during this call. */
    void onRecord(AcquiredRecord acquired, RecordReader record);

    /** A batch is corrupt. The consumer releases the acquired offsets of this response from {@code offset} on. */
    void onCorrupt(AssignedPartition partition, long offset, String what);

    /** The consumer has left its group ({@code NONE}), or an error has stopped it. No callback follows. */
    void onStopped(ErrorCode why);

    /** The group has assigned these partitions. Other members may have them too. */
    default void onAssigned(SortedSet<AssignedPartition> partitions) {
    }

    default void onSent(ClientShareRequest request) {
    }

    /** The result of a request's acknowledgements for a partition. The consumer never repeats them. */
    default void onAcknowledged(ClientShareRequest request, AssignedPartition partition, ErrorCode error) {
    }

    /** A request has ended, with the error of the whole request. */
    default void onCompleted(ClientShareRequest request, ErrorCode error) {
    }

    /** A fetch has failed for a partition. The consumer retries, whatever the error is. */
    default void onError(AssignedPartition partition, ErrorCode error) {
    }

    /** A session has ended before these records were settled at the broker. Each of them is delivered again. */
    default void onSessionLost(int brokerId, int unsettledRecords) {
    }
}
