package dev.seedlog.server.api;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.replica.OffsetFound;
import dev.seedlog.replica.OffsetSearch;
import dev.seedlog.replica.PartitionLookup;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles ListOffsets, versions 1 to 11: returns the first or last offset, or that of a timestamp or of the largest
 * timestamp (version 7, KIP-734). Version 4 has the leader epoch. Versions 8, 9 and 11 have offsets of tiered storage,
 * which is not supported: the earliest local offset is the log start offset, and the others do not exist.
 */
final class ListOffsetsHandler {

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    /** The first versions with the special timestamps -3, -4, -5 and -6. The last two belong to tiered storage. */
    private static final List<Integer> FIRST_VERSIONS = List.of(7, 8, 9, 11);
    private static final byte READ_COMMITTED = 1;
    private static final long NOTHING = -1;
    private static final int NO_EPOCH = -1;
    private static final short FIRST_VERSION_WITH_EPOCH = 4;

    private static final short FIRST_VERSION_WITHOUT_OFFSET = 5;

    private final PartitionLookup lookup;
    private final OffsetSearch search;

    ListOffsetsHandler(ShardTools tools) {
        this.lookup = tools.partitions();
        this.search = new OffsetSearch(tools.replicas().tools().codecs());
    }

    void handle(RequestContext context, ListOffsetsRequest request) {
        Map<TopicPartition, Integer> named = new LinkedHashMap<>();
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsRequest.ListOffsetsPartition partition : topic.partitions()) {
                named.merge(new TopicPartition(topic.name(), partition.partitionIndex()), 1, Integer::sum);
            }
        }
        List<ListOffsetsResponse.ListOffsetsTopicResponse> topics = new ArrayList<>(request.topics().size());
        short version = context.version();
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            Grant grant = lookup.grants().asNodeOr(context.client(), AclOperation.DESCRIBE, ResourceType.TOPIC,
                    topic.name());
            List<ListOffsetsResponse.ListOffsetsPartitionResponse> partitions = new ArrayList<>();
            for (ListOffsetsRequest.ListOffsetsPartition partition : topic.partitions()) {
                if (named.get(new TopicPartition(topic.name(), partition.partitionIndex())) > 1) {
                    partitions.add(answer(partition, ErrorCode.INVALID_REQUEST, OffsetFound.NOTHING, version));
                } else if (!isKnown(partition.timestamp(), version)) {
                    partitions.add(answer(partition, ErrorCode.UNSUPPORTED_VERSION, OffsetFound.NOTHING, version));
                } else {
                    partitions.add(list(grant, topic.name(), partition, request, version));
                }
            }
            topics.add(ListOffsetsResponse.ListOffsetsTopicResponse.builder().name(topic.name())
                    .partitions(partitions).build());
        }
        context.respond(ListOffsetsResponse.builder().topics(topics).build());
    }

    /** Whether the version supports a special timestamp. */
    private static boolean isKnown(long timestamp, short version) {
        if (timestamp >= EARLIEST) {
            return true;
        }
        long number = MAX_TIMESTAMP - timestamp;
        return number < FIRST_VERSIONS.size() && version >= FIRST_VERSIONS.get((int) number);
    }

    private ListOffsetsResponse.ListOffsetsPartitionResponse list(Grant grant, String topic,
                                                                  ListOffsetsRequest.ListOffsetsPartition asked,
                                                                  ListOffsetsRequest request, short version) {
        PartitionLookup.Result result = lookup.find(grant, Uuid.ZERO, topic, asked.partitionIndex());
        Replica replica = result.replica();
        ErrorCode error = result.error();
        if (error == ErrorCode.NONE) {
            error = PartitionLookup.checkEpoch(asked.currentLeaderEpoch(), replica.leader().leaderEpoch());
        }
        if (error != ErrorCode.NONE) {
            return answer(asked, error, OffsetFound.NOTHING, version);
        }
        try {
            if (request.replicaId() >= 0 && asked.timestamp() == LATEST) {
                // Followers get the log end offset, including uncommitted records.
                PartitionLeader leader = replica.leader();
                return answer(asked, ErrorCode.NONE,
                        new OffsetFound(leader.log().logEndOffset(), NOTHING, leader.leaderEpoch()), version);
            }
            OffsetFound found = find(replica.leader(), asked.timestamp(),
                    request.isolationLevel() == READ_COMMITTED);
            boolean nearEnd = asked.timestamp() == LATEST || found == OffsetFound.NOTHING;
            return nearEnd && !replica.leader().isEndOffsetKnown()
                    ? answer(asked, endUnknown(version), OffsetFound.NOTHING, version)
                    : answer(asked, ErrorCode.NONE, found, version);
        } catch (LogDirectoryOffline | CorruptFileException | DiskException e) {
            return answer(asked, lookup.errorOf(e), OffsetFound.NOTHING, version);
        }
    }

    private static ErrorCode endUnknown(short version) {
        return version >= FIRST_VERSION_WITHOUT_OFFSET ? ErrorCode.OFFSET_NOT_AVAILABLE
                : ErrorCode.LEADER_NOT_AVAILABLE;
    }

    private OffsetFound find(PartitionLeader leader, long timestamp, boolean committedOnly) {
        if (timestamp == LATEST) {
            long end = committedOnly ? leader.log().lastStableOffset() : leader.highWatermark();
            return new OffsetFound(end, NOTHING, leader.leaderEpoch());
        } else if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
            return search.atStart(leader);
        } else if (timestamp == MAX_TIMESTAMP) {
            return search.ofMaxTimestamp(leader, committedOnly);
        } else if (timestamp < 0) {
            return OffsetFound.NOTHING;
        }
        return search.byTimestamp(leader, timestamp, committedOnly);
    }

    private static ListOffsetsResponse.ListOffsetsPartitionResponse answer(
            ListOffsetsRequest.ListOffsetsPartition asked, ErrorCode error, OffsetFound found, short version) {
        return ListOffsetsResponse.ListOffsetsPartitionResponse.builder().partitionIndex(asked.partitionIndex())
                .errorCode(error.code()).timestamp(found.timestampMs()).offset(found.offset())
                .leaderEpoch(version < FIRST_VERSION_WITH_EPOCH ? NO_EPOCH : found.leaderEpoch()).build();
    }

    /** The response if the whole request fails. */
    static WireMessage failed(ListOffsetsRequest request, short version, ErrorCode error) {
        List<ListOffsetsResponse.ListOffsetsTopicResponse> topics = new ArrayList<>();
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            topics.add(ListOffsetsResponse.ListOffsetsTopicResponse.builder().name(topic.name())
                    .partitions(topic.partitions().stream().map(partition ->
                            ListOffsetsResponse.ListOffsetsPartitionResponse.builder()
                                    .partitionIndex(partition.partitionIndex()).errorCode(error.code()).build())
                            .toList()).build());
        }
        return ListOffsetsResponse.builder().topics(topics).build();
    }
}
