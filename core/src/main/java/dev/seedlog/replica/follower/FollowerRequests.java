package dev.seedlog.replica.follower;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.replica.served.FollowerFields;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.AcceptsInterimField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchRequest.FetchPartition;
import dev.seedlog.wire.message.FetchRequest.FetchTopic;
import dev.seedlog.wire.message.FetchRequest.ForgottenTopic;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the requests that a follower sends to its leader, using the latest API versions. */
final class FollowerRequests {

    private static final List<UnknownTaggedField> ACCEPTS_INTERIM = Extension.fields(new AcceptsInterimField());

    private final FollowerSettings settings;

    FollowerRequests(FollowerSettings settings) {
        this.settings = settings;
    }

    /** Builds a fetch. The partitions in it are marked as known to the session. */
    FetchRequest fetch(long brokerEpoch, int sessionId, int sessionEpoch, List<FollowedPartition> wanted,
            List<PartitionKey> forgotten, int maxWaitMs) {
        // Without a session, the leader reads in request order. Grouping by topic would undo the fetcher's rotation.
        List<FetchTopic> topics = TopicPartitionId.byTopic(wanted,
                partition -> new TopicPartitionId(partition.topicId(), partition.log().partition().partition()),
                this::position, (id, partitions) -> FetchTopic.builder().topicId(id).partitions(partitions).build());
        wanted.forEach(FollowedPartition::setInSession);
        Map<Uuid, List<Integer>> forgottenByTopic = new LinkedHashMap<>();
        for (PartitionKey partition : forgotten) {
            forgottenByTopic.computeIfAbsent(partition.topicId(), id -> new ArrayList<>()).add(partition.partition());
        }
        List<ForgottenTopic> forgottenTopics = new ArrayList<>(forgottenByTopic.size());
        forgottenByTopic.forEach((id, partitions) -> forgottenTopics
                .add(ForgottenTopic.builder().topicId(id).partitions(partitions).build()));
        // The leader waits up to replica.fetch.wait.max.ms for replica.fetch.min.bytes, and sends at most
        // replica.fetch.response.max.bytes.
        return FetchRequest.builder()
                .replicaState(FetchRequest.ReplicaState.builder().replicaId(settings.brokerId())
                        .replicaEpoch(brokerEpoch).build())
                .maxWaitMs(Math.min(settings.waitMs(), maxWaitMs))
                .minBytes(settings.minBytes()).maxBytes(settings.responseMaxBytes())
                .sessionId(sessionId).sessionEpoch(sessionEpoch).topics(topics).forgottenTopicsData(forgottenTopics)
                .unknownTaggedFields(ACCEPTS_INTERIM).build();
    }

    private FetchPartition position(FollowedPartition partition) {
        // replica.fetch.max.bytes limits each partition.
        return FetchPartition.builder().partition(partition.partition())
                .currentLeaderEpoch(partition.leaderEpoch()).fetchOffset(partition.fetchOffset())
                .lastFetchedEpoch(partition.lastEpoch()).logStartOffset(partition.log().logStartOffset())
                .partitionMaxBytes(settings.partitionMaxBytes()).highWatermark(partition.log().highWatermark())
                .unknownTaggedFields(FollowerFields.of(partition.log()))
                .build();
    }

    /** Builds a ListOffsets request for the start or the end of the leader's log. */
    ListOffsetsRequest offset(FollowedPartition partition, long timestamp) {
        return ListOffsetsRequest.builder().replicaId(settings.brokerId())
                .topics(List.of(ListOffsetsTopic.builder().name(partition.log().partition().topic())
                        .partitions(List.of(ListOffsetsPartition.builder().partitionIndex(partition.partition())
                                .currentLeaderEpoch(partition.leaderEpoch()).timestamp(timestamp).build()))
                        .build()))
                .build();
    }
}
