package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The end of a replica's log while its partition has no leader. A broker sends it in a tagged field of a partition in
 * AssignReplicasToDirs, because Kafka has no request for it yet (KIP-966) and ignores the field.
 *
 * @param leaderEpoch the partition's leader epoch, in which the log does not change
 * @param lastEpoch the leader epoch of the last record; -1 if there is none
 * @param endOffset the log end offset
 */
public record ReplicaLogEnd(int leaderEpoch, int lastEpoch, long endOffset) {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;
    private static final int SIZE_BYTES = 2 * Integer.BYTES + Long.BYTES;

    /** The log end among the tagged fields of a partition, if any. */
    public static Optional<ReplicaLogEnd> in(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG && field.data().lengthBytes() == SIZE_BYTES)
                .map(field -> ByteBuffer.wrap(field.data().toByteArray()))
                .map(bytes -> new ReplicaLogEnd(bytes.getInt(), bytes.getInt(), bytes.getLong())).findFirst();
    }

    /** The tagged field. */
    public UnknownTaggedField toField() {
        return new UnknownTaggedField(TAG, BufferSlice.of(
                ByteBuffer.allocate(SIZE_BYTES).putInt(leaderEpoch).putInt(lastEpoch).putLong(endOffset).array()));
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
