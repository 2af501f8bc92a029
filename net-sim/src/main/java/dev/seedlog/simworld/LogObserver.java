package dev.seedlog.simworld;

import dev.seedlog.base.Uuid;

/** Observes the partition logs on all simulated nodes. */
public interface LogObserver {

    /** Ignores all events. */
    LogObserver NONE = new LogObserver() {
        @Override
        public void leads(SimNode node, Uuid topicId, String directory, int leaderEpoch) {
        }

        @Override
        public void committed(SimNode node, Uuid topicId, String directory, long highWatermark,
                long lastStableOffset) {
        }

        @Override
        public void deleted(SimNode node, Uuid topicId, String directory, long logStartOffset) {
            // This observer ignores all events.
        }
    };

    /** A node became the leader of a partition, whose log is in this directory. The turn has ended. */
    void leads(SimNode node, Uuid topicId, String directory, int leaderEpoch);

    /** The high watermark of a node's log has advanced, and perhaps the last stable offset. The turn has ended. */
    void committed(SimNode node, Uuid topicId, String directory, long highWatermark, long lastStableOffset);

    /** A node deletes the records of a log below {@code logStartOffset}; their segments are still there. */
    void deleted(SimNode node, Uuid topicId, String directory, long logStartOffset);

    /** A node is about to rename or delete a quarantined file, because its log has all the records again. */
    default void refetched(SimNode node, Uuid topicId, String directory, String fileName) {
    }
}
