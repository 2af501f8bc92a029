package dev.seedlog.quorum;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.record.RecordBatch;

/** Observes the replicas of the metadata log, so that a test can compare them. */
public interface QuorumObserver {

    /** Ignores all events. */
    QuorumObserver NONE = new QuorumObserver() {
    };

    /**
     * A committed batch of the metadata log.
     *
     * @param baseOffset the offset of the first record
     * @param nextOffset the offset after the last record
     * @param epoch the epoch of the leader that appended it
     * @param checksum the checksum of its records
     */
    record CommittedBatch(long baseOffset, long nextOffset, int epoch, long checksum) {

        /** The position and the checksum of a batch. */
        public static CommittedBatch of(RecordBatch batch) {
            return new CommittedBatch(batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(),
                    batch.crc());
        }
    }

    /** A node became the leader of an epoch. */
    default void leads(int nodeId, int epoch) {
    }

    /** A node has read a committed batch, which is valid during the call. After a restart it reads some again. */
    default void committed(int nodeId, RecordBatch batch) {
    }

    /**
     * A node has applied the metadata up to an offset. Called for each batch, because a later one may revert a change.
     */
    default void follows(int nodeId, long appliedOffset, MetadataImage image) {
    }

    /** A node passes a change of the metadata to its replicas and coordinators. */
    default void publishes(int nodeId, MetadataDelta delta) {
    }

    /**
     * The start of a node is blocked.
     *
     * @param what the reason and the remedy
     */
    default void startWaits(int nodeId, String what) {
    }

    /** A broker is about to send its registration, which may be committed much later or never. */
    default void registers(int brokerId, Uuid incarnationId) {
    }
}
