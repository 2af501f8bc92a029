package dev.seedlog.server.partition;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetForLeaderEpoch, versions 2 to 4 (KIP-101, KIP-320): returns the end offset of a leader epoch, so that
 * clients and followers can detect where their log diverges.
 */
public final class OffsetForLeaderEpochHandler {

    private final PartitionLookup lookup;

    public OffsetForLeaderEpochHandler(PartitionLookup lookup) {
        this.lookup = lookup;
    }

    void handle(RequestContext context, OffsetForLeaderEpochRequest request) {
        List<OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult> topics = new ArrayList<>();
        for (OffsetForLeaderEpochRequest.OffsetForLeaderTopic topic : request.topics()) {
            Grant grant = lookup.grants().asNodeOr(context.client(), AclOperation.DESCRIBE, ResourceType.TOPIC,
                    topic.topic());
            List<OffsetForLeaderEpochResponse.EpochEndOffset> partitions = new ArrayList<>();
            for (OffsetForLeaderEpochRequest.OffsetForLeaderPartition partition : topic.partitions()) {
                partitions.add(find(grant, topic.topic(), partition, request.replicaId() >= 0));
            }
            topics.add(OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult.builder().topic(topic.topic())
                    .partitions(partitions).build());
        }
        context.respond(OffsetForLeaderEpochResponse.builder().topics(topics).build());
    }

    private OffsetForLeaderEpochResponse.EpochEndOffset find(@Nullable Grant grant, String topic,
            OffsetForLeaderEpochRequest.OffsetForLeaderPartition asked, boolean isFollower) {
        PartitionLookup.Result result = lookup.find(grant, Uuid.ZERO, topic, asked.partition());
        ErrorCode error = result.errorAt(asked.currentLeaderEpoch());
        if (error == ErrorCode.NONE && !isFollower
                && !TieredLog.of(result.requireLeader().log()).isEpochEndKnown(asked.leaderEpoch())) {
            // An end offset that is too high would make a diverged consumer skip records.
            error = ErrorCode.OFFSET_NOT_AVAILABLE;
        }
        EpochEnd end = error != ErrorCode.NONE ? EpochEnd.UNKNOWN
                : TieredLog.of(result.requireLeader().log()).endOffsetFor(asked.leaderEpoch());
        return OffsetForLeaderEpochResponse.EpochEndOffset.builder().partition(asked.partition())
                .errorCode(error.code()).leaderEpoch(end.epoch()).endOffset(end.endOffset()).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(OffsetForLeaderEpochRequest request, short version, ErrorCode error) {
        List<OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult> topics = new ArrayList<>();
        for (OffsetForLeaderEpochRequest.OffsetForLeaderTopic topic : request.topics()) {
            topics.add(OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult.builder().topic(topic.topic())
                    .partitions(topic.partitions().stream()
                            .map(partition -> OffsetForLeaderEpochResponse.EpochEndOffset.builder()
                                    .partition(partition.partition())
                                    .errorCode(error.code()).build())
                            .toList())
                    .build());
        }
        return OffsetForLeaderEpochResponse.builder().topics(topics).build();
    }
}
