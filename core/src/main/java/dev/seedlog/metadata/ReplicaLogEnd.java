package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The end of a replica's log while its partition has no leader. A broker sends it in a tagged field of a partition in
 * AssignReplicasToDirs, because Kafka has no request for it yet (KIP-966) and ignores the field.
 *
 * @param leaderEpoch the partition's leader epoch, in which the log does not change
 * @param lastEpoch the leader epoch of the last record; -1 if there is none
 * @param endOffset the log end offset
 * @param highWatermark the offset below which the replica knows its records to be committed
 * @param uncommittedEpochs the start offsets of the leader epochs whose records all are above that, by epoch
 */
public record ReplicaLogEnd(int leaderEpoch, int lastEpoch, long endOffset, long highWatermark,
        SortedMap<Integer, Long> uncommittedEpochs) {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;
    private static final int FIXED_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
    private static final int EPOCH_BYTES = Integer.BYTES + Long.BYTES;

    /** Copies the map. */
    public ReplicaLogEnd {
        uncommittedEpochs = Collections.unmodifiableSortedMap(new TreeMap<>(uncommittedEpochs));
    }

    /** The log end among the tagged fields of a partition, if any. */
    public static Optional<ReplicaLogEnd> in(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG && field.data().lengthBytes() >= FIXED_BYTES)
                .map(field -> read(ByteBuffer.wrap(field.data().toByteArray()))).findFirst();
    }

    private static ReplicaLogEnd read(ByteBuffer bytes) {
        SortedMap<Integer, Long> epochs = new TreeMap<>();
        for (int at = FIXED_BYTES; at + EPOCH_BYTES <= bytes.limit(); at += EPOCH_BYTES) {
            epochs.put(bytes.getInt(at), bytes.getLong(at + Integer.BYTES));
        }
        return new ReplicaLogEnd(bytes.getInt(), bytes.getInt(), bytes.getLong(), bytes.getLong(), epochs);
    }

    /** The tagged field. */
    public UnknownTaggedField toField() {
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + EPOCH_BYTES * uncommittedEpochs.size())
                .putInt(leaderEpoch).putInt(lastEpoch).putLong(endOffset).putLong(highWatermark);
        uncommittedEpochs.forEach((epoch, startOffset) -> bytes.putInt(epoch).putLong(startOffset));
        return new UnknownTaggedField(TAG, BufferSlice.of(bytes.array()));
    }

    /**
     * Whether this log has uncommitted records where another log has committed ones of an earlier epoch. Unlike in
     * Raft, a leader commits records of earlier epochs without one of its own (figure 8 of the Raft paper).
     */
    public boolean contradictsCommitted(ReplicaLogEnd other) {
        return other.lastEpoch >= 0 && uncommittedEpochs.entrySet().stream()
                .anyMatch(epoch -> epoch.getKey() > other.lastEpoch && epoch.getValue() < other.highWatermark);
    }

    /**
     * Whether this log is more recent than another one, as in a Raft election. Retention may have deleted all records
     * of a log; then only the offsets count.
     */
    public boolean isAfter(ReplicaLogEnd other) {
        boolean epochsDecide = lastEpoch >= 0 && other.lastEpoch >= 0 && lastEpoch != other.lastEpoch;
        return epochsDecide ? lastEpoch > other.lastEpoch : endOffset > other.endOffset;
    }
}
