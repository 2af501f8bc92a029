package dev.seedlog.replica.report;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.ReplicaLogEnd;

/** Reports the log directories of replicas to the controller. */
public interface DirectoryReports {

    /** Ignores all reports. */
    DirectoryReports NONE = new DirectoryReports() {
        @Override
        public void assign(TopicPartitionId partition, Uuid directory) {
        }

        @Override
        public void endTurn() {
        }

        @Override
        public void stop() {
        }
    };

    /** The number of replicas whose directory the controller does not know yet. */
    default int pendingCount() {
        return 0;
    }

    /** Reports a replica whose directory differs from the metadata. */
    void assign(TopicPartitionId partition, Uuid directory);

    /**
     * Reports the log end of a replica until {@link #stopLogEnd}. An Apache Kafka controller treats each report as an
     * assignment to {@code directory}, so it must match any pending {@link #assign}.
     */
    default void repeatLogEnd(TopicPartitionId partition, Uuid directory, ReplicaLogEnd logEnd) {
    }

    /** Stops reporting the log end of a replica. */
    default void stopLogEnd(TopicPartitionId partition) {
    }

    /** Sends the reports that were queued in this event loop iteration. */
    void endTurn();

    /** Stops permanently. */
    void stop();
}
