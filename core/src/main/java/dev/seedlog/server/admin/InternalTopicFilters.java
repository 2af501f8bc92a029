package dev.seedlog.server.admin;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.controller.ControllerCall;
import dev.seedlog.controller.CreatePartitionsHandler;
import dev.seedlog.controller.CreateTopicsHandler;
import dev.seedlog.coordinator.InternalTopics;
import dev.seedlog.machine.Rejection;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.ItemFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreatePartitionsRequest;
import dev.seedlog.wire.message.CreatePartitionsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;

/**
 * Keeps clients from choosing the number of partitions of {@linkplain InternalTopics internal topics}, whatever their
 * permissions. The creation of such a topic is exempt from the metadata budget. Each added partition gets a share of
 * the coordinators' budget, while the older ones keep what they have.
 */
final class InternalTopicFilters {

    private static final String MESSAGE = "Only brokers create internal topics and choose their partitions, unless "
            + BrokerConfigKeys.SEEDLOG_INTERNAL_TOPICS_WRITABLE + "=true.";

    private final boolean isWritable;
    private final boolean isOfController;

    /** @param isOfController whether the filters are for controller listeners, where brokers send their own requests */
    InternalTopicFilters(Config config, boolean isOfController) {
        this.isWritable = config.getBoolean(BrokerConfigKeys.SEEDLOG_INTERNAL_TOPICS_WRITABLE);
        this.isOfController = isOfController;
    }

    AccessFilter<CreateTopicsRequest> createTopics() {
        return new Unconditional<>(CreateTopicsHandler.CALL, new ItemFilter<>(CreateTopicsRequest::topics,
                (request, topics) -> request.toBuilder().topics(topics).build(),
                (access, request, topic) -> errorOfCreation(access, topic.name()),
                CreateTopicsResponse::topics, (response, topics) -> response.toBuilder().topics(topics).build()));
    }

    AccessFilter<CreatePartitionsRequest> createPartitions() {
        return new Unconditional<>(CreatePartitionsHandler.CALL, new ItemFilter<>(CreatePartitionsRequest::topics,
                (request, topics) -> request.toBuilder().topics(topics).build(),
                (access, request, topic) -> isAllowed(access, topic.name()) ? ErrorCode.NONE
                        : ErrorCode.INVALID_TOPIC_EXCEPTION,
                CreatePartitionsResponse::results, (response, topics) -> response.toBuilder().results(topics).build()));
    }

    /** Tools that create every topic of a list expect TOPIC_ALREADY_EXISTS, as from Kafka. */
    private ErrorCode errorOfCreation(ClientAccess access, String topic) {
        if (isAllowed(access, topic)) {
            return ErrorCode.NONE;
        }
        return access.image().topics().topic(topic) == null ? ErrorCode.INVALID_TOPIC_EXCEPTION
                : ErrorCode.TOPIC_ALREADY_EXISTS;
    }

    private boolean isAllowed(ClientAccess access, String topic) {
        return isWritable || !InternalTopics.contains(topic) || isOfController && access.isNode();
    }

    /** Runs a filter with or without an authorizer, and names the setting in its errors. */
    private record Unconditional<Q extends WireMessage>(ControllerCall<Q, ?> call, AccessFilter<Q> filter)
            implements AccessFilter<Q> {

        @Override
        public void handle(RequestContext context, Q request, ClientAccess access, RequestHandler<Q> next,
                FailureResponse<Q> failure) {
            filter.handle(context, request, access, next,
                    (denied, version, error) -> call.rejected(denied, version, new Rejection(error, MESSAGE)));
        }

        @Override
        public boolean appliesWithoutAuthorizer() {
            return true;
        }
    }
}
