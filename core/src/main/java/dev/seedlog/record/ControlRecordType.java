package dev.seedlog.record;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** The types of control records. The key contains a version (int16) and the type (int16). */
public enum ControlRecordType {

    /** Aborts the producer's transaction ({@link EndTransactionMarker}). */
    ABORT(0),
    /** Commits the producer's transaction ({@link EndTransactionMarker}). */
    COMMIT(1),
    /** A Raft leader starts its epoch: LeaderChangeMessage (KIP-595). */
    LEADER_CHANGE(2),
    /** The first record of a snapshot: SnapshotHeaderRecord (KIP-630). */
    SNAPSHOT_HEADER(3),
    /** The last record of a snapshot: SnapshotFooterRecord (KIP-630). */
    SNAPSHOT_FOOTER(4),
    /** The finalized kraft.version: KRaftVersionRecord (KIP-853). */
    KRAFT_VERSION(5),
    /** The set of voters: VotersRecord (KIP-853). */
    KRAFT_VOTERS(6),
    /** An unknown type, which readers skip. */
    UNKNOWN(-1);

    /** The size of the key. */
    public static final int KEY_SIZE_BYTES = 4;

    private static final ControlRecordType[] BY_TYPE = values();

    private final short type;

    ControlRecordType(int type) {
        this.type = (short) type;
    }

    /** The number in the key. */
    public short type() {
        return type;
    }

    /**
     * The type of a control record.
     *
     * @throws BadBatchException if the key is missing, too short or has a negative version
     */
    public static ControlRecordType of(RecordReader record) {
        return of(record.buffer(), record.keyOffset(), record.keyLength());
    }

    /**
     * The type in the key of a control record.
     *
     * @throws BadBatchException if the key is too short or has a negative version
     */
    public static ControlRecordType of(DirectBuffer buffer, int keyOffset, int keyLength) {
        if (keyLength < KEY_SIZE_BYTES) {
            throw new BadBatchException(BatchError.INVALID, "a control record's key has " + keyLength + " bytes");
        }
        short version = buffer.getShort(keyOffset, ByteOrder.BIG_ENDIAN);
        if (version < 0) {
            throw new BadBatchException(BatchError.INVALID, "a control record's key has version " + version);
        }
        short number = buffer.getShort(keyOffset + Short.BYTES, ByteOrder.BIG_ENDIAN);
        return number >= 0 && number < UNKNOWN.ordinal() ? BY_TYPE[number] : UNKNOWN;
    }
}
