package dev.seedlog.sim.rule;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.sim.rule.InterceptedRequest.Fetched;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the response for an injected error. The error applies to every partition, topic or group in the request. */
final class ErrorResponses {

    private static final Set<ErrorCode> SESSION_ERRORS = EnumSet.of(ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
            ErrorCode.INVALID_FETCH_SESSION_EPOCH, ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);

    private ErrorResponses() {
    }

    /** Returns null if the protocol cannot express the error. A broker then closes the connection. */
    @SuppressWarnings("unchecked")
    static @Nullable WireMessage of(InterceptedRequest request, @Nullable ApiDefinition<?> api, ErrorCode error) {
        if (request.api() == Api.FETCH && !SESSION_ERRORS.contains(error)) {
            return ofFetch(request.fetched(), error);
        }
        return api == null ? null
                : ((ApiDefinition<WireMessage>) api).failure().of(request.body(), request.version(), error);
    }

    /**
     * Clients only act on a Fetch error such as OFFSET_OUT_OF_RANGE at the partition level. The response has no session
     * id, so the client starts a new session whether or not the broker has seen the request.
     */
    private static FetchResponse ofFetch(List<Fetched> partitions, ErrorCode error) {
        Map<Map.Entry<String, Uuid>, List<FetchResponse.PartitionData>> topics = new LinkedHashMap<>();
        for (Fetched each : partitions) {
            topics.computeIfAbsent(Map.entry(each.topic(), each.topicId()), unseen -> new ArrayList<>())
                    .add(FetchResponse.PartitionData.builder().partitionIndex(each.partition())
                            .errorCode(error.code()).highWatermark(-1)
                            .records(new Payload.Bytes(BufferSlice.of(new byte[0]))).build());
        }
        return FetchResponse.builder().responses(topics.entrySet().stream()
                .map(topic -> FetchResponse.FetchableTopicResponse.builder().topic(topic.getKey().getKey())
                        .topicId(topic.getKey().getValue()).partitions(topic.getValue()).build())
                .toList()).build();
    }
}
