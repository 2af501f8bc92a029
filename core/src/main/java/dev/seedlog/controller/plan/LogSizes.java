package dev.seedlog.controller.plan;

import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;

/** The replica sizes that the brokers have reported. */
@FunctionalInterface
public interface LogSizes {
    /** The local bytes of a replica; 0 if they are unknown. */
    long sizeBytes(int brokerId, TopicPartitionId partition);

    /** Whether a broker has reported its sizes. Kafka's brokers never do. */
    default boolean isKnown(int brokerId) {
        return true;
    }

    /** The size of a partition's largest replica, which gives an estimate even if a dead broker has not reported. */
    default long sizeBytes(IntList replicas, TopicPartitionId partition) {
        long largest = 0;
        for (int i = 0; i < replicas.size(); i++) {
            largest = Math.max(largest, sizeBytes(replicas.getInt(i), partition));
        }
        return largest;
    }
}
