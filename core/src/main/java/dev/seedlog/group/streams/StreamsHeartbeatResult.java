package dev.seedlog.group.streams;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.machine.CompositeResult;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;

/**
 * The result of a StreamsGroupHeartbeat.
 *
 * @param missingTopics the internal topics that the broker should create on the client's behalf before it responds
 */
public record StreamsHeartbeatResult(StreamsGroupHeartbeatResponse response,
        List<CreateTopicsRequest.CreatableTopic> missingTopics) implements CompositeResult {

    private static final int MAX_NAMED_ERRORS = 3;

    /** The response, with the errors of the creation in its status. */
    public StreamsGroupHeartbeatResponse responseAfter(CreateTopicsResponse created) {
        List<String> errors = created.topics().stream()
                .filter(topic -> topic.errorCode() != ErrorCode.NONE.code()
                        && topic.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                .limit(MAX_NAMED_ERRORS).map(topic -> topic.name() + " ("
                        + requireNonNullElse(topic.errorMessage(), ErrorCode.forCode(topic.errorCode())) + ")")
                .toList();
        StreamsStatus missing = StreamsStatus.MISSING_INTERNAL_TOPICS;
        return errors.isEmpty() ? response : response.toBuilder().status(requireNonNull(response.status()).stream()
                .map(status -> status.statusCode() != missing.ordinal() ? status
                        : missing.with(status.statusDetail() + "; Creation failed: " + String.join(", ", errors) + "."))
                .toList()).build();
    }

    @Override
    public List<?> parts() {
        return List.of(response, missingTopics);
    }
}
