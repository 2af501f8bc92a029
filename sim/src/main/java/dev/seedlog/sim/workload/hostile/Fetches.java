package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.message.FetchRequest;
import java.util.Arrays;
import java.util.List;

/**
 * Builds the Fetch requests that the hostile (deliberately misbehaving) client sends. The requests are valid in every
 * Fetch version.
 */
final class Fetches {

    static final short FIRST_VERSION_WITH_SESSIONS = 7;

    private static final int MAX_BYTES = 10_000;

    private Fetches() {
    }

    /** A consumer's request for partitions from offset 0, without a session and without waiting. */
    static FetchRequest.Builder of(HostileTopics topics, TopicPartition... partitions) {
        return FetchRequest.builder().replicaId(-1).minBytes(1).maxBytes(MAX_BYTES).sessionEpoch(-1)
                .topics(Arrays.stream(partitions).map(partition -> topic(topics, partition, 0)).toList());
    }

    /** The same for one partition from an offset. */
    static FetchRequest.Builder from(HostileTopics topics, TopicPartition partition, long offset) {
        return of(topics).topics(List.of(topic(topics, partition, offset)));
    }

    private static FetchRequest.FetchTopic topic(HostileTopics topics, TopicPartition partition, long offset) {
        return FetchRequest.FetchTopic.builder().topic(partition.topic()).topicId(topics.id(partition.topic()))
                .partitions(List.of(FetchRequest.FetchPartition.builder().partition(partition.partition())
                        .fetchOffset(offset).partitionMaxBytes(MAX_BYTES).build()))
                .build();
    }
}
