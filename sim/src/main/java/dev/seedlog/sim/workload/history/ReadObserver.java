package dev.seedlog.sim.workload.history;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.record.RecordReader;

/** Receives each record that a client reads. */
@FunctionalInterface
public interface ReadObserver {

    /** A client reads a record; the topic's id is zero if the client does not know it. */
    void onRead(TopicPartition partition, Uuid topicId, RecordReader record);
}
