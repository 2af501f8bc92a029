package dev.seedlog.replica.leader;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.record.RecordBatch;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Preserves batch order when an idempotent producer's first batch is rejected with a retriable error. A log accepts any
 * sequence from an unknown producer, so a later in-flight batch could overtake the retry once the error clears.
 */
final class RejectedFirstBatches {

    /** The maximum number of producers tracked per shard. Beyond this limit, the oldest rejection is evicted. */
    private static final int MAX_PRODUCERS = 4_096;

    /** The lowest rejected sequence, by {@link #keyOf}. */
    private final Map<String, Integer> sequences = new LinkedHashMap<>();

    void onRejected(PartitionLeader leader, RecordBatch batch) {
        if (isOfUnknownProducer(leader, batch)) {
            sequences.merge(keyOf(leader, batch), batch.baseSequence(), Math::min);
            if (sequences.size() > MAX_PRODUCERS) {
                sequences.remove(sequences.keySet().iterator().next());
            }
        }
    }

    /**
     * Records the rejection of a batch whose log does not exist yet. Returns false once half of the limit is used, so
     * that these optional rejections do not cause any rejection to be forgotten.
     */
    boolean tryAdd(TopicPartitionId id, int leaderEpoch, BufferSlice records) {
        if (sequences.size() >= MAX_PRODUCERS / 2) {
            return false;
        }
        if (records.lengthBytes() >= RecordBatch.HEADER_SIZE_BYTES) {
            RecordBatch batch = new RecordBatch().wrap(records.buffer(), records.offset());
            if (batch.hasProducerId() && batch.baseSequence() >= 0) {
                sequences.merge(keyOf(id.topicId(), id.partitionId(), leaderEpoch, batch), batch.baseSequence(),
                        Math::min);
            }
        }
        return true;
    }

    /**
     * Returns false if the batch would overtake a rejected batch. Otherwise forgets the producer, because the log will
     * track its sequence numbers from now on.
     */
    boolean admit(PartitionLeader leader, RecordBatch batch) {
        if (sequences.isEmpty() || !isOfUnknownProducer(leader, batch)) {
            return true;
        }
        String key = keyOf(leader, batch);
        if (batch.baseSequence() > sequences.getOrDefault(key, Integer.MAX_VALUE)) {
            return false;
        }
        sequences.remove(key);
        return true;
    }

    private static boolean isOfUnknownProducer(PartitionLeader leader, RecordBatch batch) {
        return batch.hasProducerId() && !leader.log().producers().isKnown(batch.producerId());
    }

    /** The key includes the leader epoch, because after a leader change another broker may have accepted the retry. */
    private static String keyOf(PartitionLeader leader, RecordBatch batch) {
        return keyOf(leader.log().topicId(), leader.log().partition().partition(), leader.leaderEpoch(), batch);
    }

    private static String keyOf(Uuid topicId, int partition, int leaderEpoch, RecordBatch batch) {
        return topicId + "/" + partition + "/" + leaderEpoch + "/" + batch.producerId() + "/" + batch.producerEpoch();
    }
}
