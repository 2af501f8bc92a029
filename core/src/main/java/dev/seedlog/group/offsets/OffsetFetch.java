package dev.seedlog.group.offsets;

import static java.util.Objects.requireNonNull;

import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Handles OffsetFetch requests. Partitions without a committed offset get -1. */
public final class OffsetFetch {

    private static final long NOTHING_COMMITTED = -1;
    private static final int NO_EPOCH = -1;

    private final OffsetStore offsets;
    private final PendingOffsets pending;
    private final DeletedTopicCleanup cleanup;

    /** Reads these offsets, except for the offsets that wait for the cleanup. */
    public OffsetFetch(OffsetStore offsets, PendingOffsets pending, DeletedTopicCleanup cleanup) {
        this.cleanup = cleanup;
        this.offsets = offsets;
        this.pending = pending;
    }

    /**
     * The offsets of a group: of the requested partitions, or of all if there are no topics.
     *
     * @param requireStable whether offsets that an open transaction may change return an error (KIP-447)
     */
    public OffsetFetchResponse.OffsetFetchResponseGroup fetch(OffsetFetchRequest.OffsetFetchRequestGroup request,
            boolean requireStable) {
        List<OffsetFetchResponse.OffsetFetchResponseTopics> topics = request.topics() == null
                ? all(request.groupId(), requireStable) : named(request, requireStable);
        return OffsetFetchResponse.OffsetFetchResponseGroup.builder().groupId(request.groupId()).topics(topics).build();
    }

    private List<OffsetFetchResponse.OffsetFetchResponseTopics> all(String groupId, boolean requireStable) {
        List<OffsetFetchResponse.OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (Map.Entry<String, SortedMap<Integer, CommittedOffset>> topic : offsets.ofGroup(groupId).entrySet()) {
            List<OffsetFetchResponse.OffsetFetchResponsePartitions> partitions = new ArrayList<>();
            topic.getValue().forEach((partition, offset) -> {
                if (!cleanup.isOfDeletedTopic(topic.getKey(), offset.topicId())) {
                    partitions.add(requireStable && pending.contains(groupId, topic.getKey(), partition)
                            ? unstable(partition) : respond(partition, offset));
                }
            });
            if (!partitions.isEmpty()) {
                topics.add(OffsetFetchResponse.OffsetFetchResponseTopics.builder().name(topic.getKey())
                        .partitions(partitions).build());
            }
        }
        return topics;
    }

    private List<OffsetFetchResponse.OffsetFetchResponseTopics> named(
            OffsetFetchRequest.OffsetFetchRequestGroup request, boolean requireStable) {
        List<OffsetFetchResponse.OffsetFetchResponseTopics> topics =
                new ArrayList<>(requireNonNull(request.topics()).size());
        for (OffsetFetchRequest.OffsetFetchRequestTopics topic : request.topics()) {
            List<OffsetFetchResponse.OffsetFetchResponsePartitions> partitions = new ArrayList<>();
            for (int i = 0; i < topic.partitionIndexes().size(); i++) {
                int partition = topic.partitionIndexes().get(i);
                partitions.add(requireStable && pending.contains(request.groupId(), topic.name(), partition)
                        ? unstable(partition) : respond(partition, find(request.groupId(), topic, partition)));
            }
            topics.add(OffsetFetchResponse.OffsetFetchResponseTopics.builder().name(topic.name())
                    .topicId(topic.topicId()).partitions(partitions).build());
        }
        return topics;
    }

    /** Ignores an offset that was committed for a deleted topic of the same name. */
    private @Nullable CommittedOffset find(String groupId, OffsetFetchRequest.OffsetFetchRequestTopics topic,
            int partition) {
        CommittedOffset offset = offsets.find(groupId, topic.name(), partition);
        boolean isValid = offset != null && !offset.isOfAnother(topic.topicId())
                && !cleanup.isOfDeletedTopic(topic.name(), offset.topicId());
        return isValid ? offset : null;
    }

    private static OffsetFetchResponse.OffsetFetchResponsePartitions unstable(int partition) {
        return respond(partition, null).toBuilder().errorCode(ErrorCode.UNSTABLE_OFFSET_COMMIT.code()).build();
    }

    private static OffsetFetchResponse.OffsetFetchResponsePartitions respond(int partition,
            @Nullable CommittedOffset offset) {
        var response = OffsetFetchResponse.OffsetFetchResponsePartitions.builder().partitionIndex(partition);
        return offset == null
                ? response.committedOffset(NOTHING_COMMITTED).committedLeaderEpoch(NO_EPOCH).metadata("").build()
                : response.committedOffset(offset.offset()).committedLeaderEpoch(offset.leaderEpoch())
                        .metadata(offset.metadata()).build();
    }
}
