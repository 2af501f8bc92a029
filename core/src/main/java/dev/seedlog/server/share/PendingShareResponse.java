package dev.seedlog.server.share;

import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.LeaderHints;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ShareAcknowledgeResponse;
import dev.seedlog.wire.message.ShareFetchResponse;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the partial results for a ShareFetch or ShareAcknowledge request, and responds once all results have
 * arrived.
 */
final class PendingShareResponse {

    private static final int PARTITION_BYTES = 256;
    private static final int RANGE_BYTES = 96;

    private final BrokerShard shard;
    private final int lockDurationMs;
    private final SortedMap<TopicPartitionId, PartitionResult> results = new TreeMap<>();
    /** Null after the response, and after the client has disconnected. */
    private @Nullable RequestContext context;
    private int missingParts = 1;
    private int failedPartitions;

    /** The results for one partition. */
    private static final class PartitionResult {
        private final TopicPartitionId id;
        private @Nullable Rejection acknowledgeError;
        private @Nullable Rejection fetchError;
        private @Nullable AcquiredBatches batches;

        private PartitionResult(TopicPartitionId id) {
            this.id = id;
        }
    }

    /** Starts with one part, which the handler completes when it has added the others. */
    PendingShareResponse(RequestContext context, BrokerShard shard, int lockDurationMs) {
        this.context = context;
        this.shard = shard;
        this.lockDurationMs = lockDurationMs;
        context.whenAbandoned(this::abandon);
    }

    private void abandon() {
        if (context != null) {
            context = null;
            results.values().stream().map(result -> result.batches).filter(Objects::nonNull)
                    .forEach(batches -> batches.region().release());
            results.clear();
        }
    }

    /** Has the response wait for one more call of {@link #onPartComplete}. */
    void addPart() {
        missingParts++;
    }

    void onPartComplete() {
        RequestContext waiting = context;
        if (--missingParts == 0 && waiting != null) {
            waiting.resume(() -> {
                WireMessage response = waiting.api() == Api.SHARE_FETCH ? toFetchResponse(waiting)
                        : toAcknowledgeResponse(waiting);
                context = null;
                results.clear();
                waiting.respond(response);
            });
        }
    }

    /** Has the response name a partition even without records or an error. That confirms that it joined the session. */
    void include(TopicPartitionId id) {
        resultOf(id);
    }

    /** Sets the result of a partition's acknowledgements; null is a success. */
    void setAcknowledged(TopicPartitionId id, @Nullable Rejection error) {
        resultOf(id).acknowledgeError = error;
        logIfDenied(id, error);
    }

    void setFailed(TopicPartitionId id, Rejection error) {
        PartitionResult result = resultOf(id);
        failedPartitions += result.fetchError == null ? 1 : 0;
        result.fetchError = error;
        logIfDenied(id, error);
    }

    /** The number of partitions that cannot be fetched. */
    int failedPartitions() {
        return failedPartitions;
    }

    /** Takes over the records of a shard. */
    void add(ShareMessage.Acquired acquired) {
        acquired.errors().forEach(this::setFailed);
        for (AcquiredBatches batches : acquired.batches()) {
            if (context == null) {
                batches.region().release();
            } else {
                resultOf(batches.id()).batches = batches;
                logGrant(batches.id());
                // A client ignores the records of a partition with an error.
                resultOf(batches.id()).fetchError = null;
                context.hold(batches.heapBytes() + (long) RANGE_BYTES * batches.acquired().size());
            }
        }
    }

    private PartitionResult resultOf(TopicPartitionId id) {
        if (context != null && !results.containsKey(id)) {
            context.hold(PARTITION_BYTES);
        }
        return context == null ? new PartitionResult(id) : results.computeIfAbsent(id, PartitionResult::new);
    }

    private void logGrant(TopicPartitionId id) {
        String topic = shard.authorizer().logsGrants() ? shard.partitions().nameOf(id.topicId(), null) : null;
        if (topic != null && context != null) {
            shard.authorizer().granted(context, AclOperation.READ, ResourceType.TOPIC, topic);
        }
    }

    private void logIfDenied(TopicPartitionId id, @Nullable Rejection error) {
        String topic = error != null && error.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                ? shard.partitions().nameOf(id.topicId(), null) : null;
        if (topic != null && context != null) {
            shard.authorizer().denied(context, AclOperation.READ, ResourceType.TOPIC, topic);
        }
    }

    private WireMessage toFetchResponse(RequestContext request) {
        LeaderHints hints = new LeaderHints(shard.metadata().image(), request.connection().listenerName());
        return ShareFetchResponse.builder().acquisitionLockTimeoutMs(lockDurationMs)
                .responses(TopicPartitionId.byTopic(results.values(), result -> result.id,
                        result -> toFetched(result, hints),
                        (id, partitions) -> ShareFetchResponse.ShareFetchableTopicResponse.builder().topicId(id)
                                .partitions(partitions).build()))
                .nodeEndpoints(hints.nodes().stream().map(node -> ShareFetchResponse.NodeEndpoint.builder()
                        .nodeId(node.id()).host(node.host()).port(node.port()).rack(node.broker().rack()).build())
                        .toList())
                .build();
    }

    private static ShareFetchResponse.PartitionData toFetched(PartitionResult result, LeaderHints hints) {
        var data = ShareFetchResponse.PartitionData.builder().partitionIndex(result.id.partitionId())
                .errorCode(Rejection.codeOf(result.fetchError)).errorMessage(Rejection.textOf(result.fetchError))
                .acknowledgeErrorCode(Rejection.codeOf(result.acknowledgeError))
                .acknowledgeErrorMessage(Rejection.textOf(result.acknowledgeError)).records(Payload.EMPTY);
        if (result.batches != null) {
            data.records(Payload.of(result.batches.region())).acquiredRecords(result.batches.acquired().stream()
                    .map(range -> ShareFetchResponse.AcquiredRecords.builder().firstOffset(range.firstOffset())
                            .lastOffset(range.lastOffset()).deliveryCount(range.deliveryCount()).build())
                    .toList());
        }
        PartitionImage known = hintFor(result.id, result.fetchError, hints);
        return known == null ? data.build() : data.currentLeader(ShareFetchResponse.LeaderIdAndEpoch.builder()
                .leaderId(known.leader()).leaderEpoch(known.leaderEpoch()).build()).build();
    }

    private WireMessage toAcknowledgeResponse(RequestContext request) {
        LeaderHints hints = new LeaderHints(shard.metadata().image(), request.connection().listenerName());
        return ShareAcknowledgeResponse.builder().acquisitionLockTimeoutMs(lockDurationMs)
                .responses(TopicPartitionId.byTopic(results.values(), result -> result.id,
                        result -> toAcknowledged(result, hints),
                        (id, partitions) -> ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse.builder().topicId(id)
                                .partitions(partitions).build()))
                .nodeEndpoints(hints.nodes().stream().map(node -> ShareAcknowledgeResponse.NodeEndpoint.builder()
                        .nodeId(node.id()).host(node.host()).port(node.port()).rack(node.broker().rack()).build())
                        .toList())
                .build();
    }

    private static ShareAcknowledgeResponse.PartitionData toAcknowledged(PartitionResult result, LeaderHints hints) {
        var data = ShareAcknowledgeResponse.PartitionData.builder().partitionIndex(result.id.partitionId())
                .errorCode(Rejection.codeOf(result.acknowledgeError))
                .errorMessage(Rejection.textOf(result.acknowledgeError));
        PartitionImage known = hintFor(result.id, result.acknowledgeError, hints);
        return known == null ? data.build() : data.currentLeader(ShareAcknowledgeResponse.LeaderIdAndEpoch.builder()
                .leaderId(known.leader()).leaderEpoch(known.leaderEpoch()).build()).build();
    }

    private static @Nullable PartitionImage hintFor(TopicPartitionId id, @Nullable Rejection error, LeaderHints hints) {
        return LeaderHints.wantedFor(Rejection.codeOf(error)) ? hints.of(id.topicId(), null, id.partitionId()) : null;
    }
}
