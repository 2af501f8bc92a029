package dev.seedlog.controller.topic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.budget.MutationQuota;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsRequest.DeleteTopicState;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Handles DeleteTopics, versions 1 to 6: by name, and since version 6 by id (KIP-516). Topics that are named twice are
 * rejected.
 */
public final class DeleteTopicsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<DeleteTopicsRequest, DeleteTopicsResponse> CALL = new Call();

    /** The first version with the error THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short FIRST_WITH_QUOTA_ERROR = 5;
    private static final short FIRST_DELETE_BY_ID = 6;

    private final MetadataImage image;
    private final ControllerSettings settings;
    private final MutationQuota quota;
    private final RecordList records = new RecordList();
    private final List<DeletableTopicResult> results = new ArrayList<>();
    private final Map<String, Integer> timesNamed = new TreeMap<>();
    private final Map<Uuid, Integer> timesGiven = new TreeMap<>();
    private final TreeSet<String> duplicateNames = new TreeSet<>();
    private final TreeSet<Uuid> duplicateIds = new TreeSet<>();

    DeleteTopicsHandler(MetadataImage image, ControllerSettings settings, MutationQuota quota) {
        this.image = image;
        this.settings = settings;
        this.quota = quota;
    }

    /** Decides on a request of this version. */
    Decision<MetadataRecord, DeleteTopicsResponse> decide(DeleteTopicsRequest request, short version) {
        // delete.topic.enable=false rejects every deletion.
        if (!settings.deleteTopicEnable()) {
            throw new RejectedException(version < 3 ? ErrorCode.INVALID_REQUEST : ErrorCode.TOPIC_DELETION_DISABLED,
                    "Topic deletion is disabled.");
        }
        List<DeleteTopicState> asked = new ArrayList<>(request.topics());
        for (String name : request.topicNames()) {
            asked.add(DeleteTopicState.builder().name(name).build());
        }
        for (DeleteTopicState topic : asked) {
            count(topic);
        }
        for (DeleteTopicState topic : asked) {
            delete(topic);
        }
        return Decision.atomic(records.list(), DeleteTopicsResponse.builder().responses(results).build());
    }

    private void count(DeleteTopicState topic) {
        if (topic.name() != null && topic.topicId().isZero()) {
            timesNamed.merge(topic.name(), 1, Integer::sum);
        } else if (topic.name() == null && !topic.topicId().isZero()) {
            timesGiven.merge(topic.topicId(), 1, Integer::sum);
        }
    }

    private void delete(DeleteTopicState topic) {
        if (topic.name() != null && !topic.topicId().isZero()) {
            add(topic.name(), topic.topicId(), ErrorCode.INVALID_REQUEST,
                    "Specify a topic by name or by id, not both.");
        } else if (topic.name() != null) {
            deleteNamed(topic.name());
        } else if (!topic.topicId().isZero()) {
            deleteGiven(topic.topicId());
        } else {
            add(null, Uuid.ZERO, ErrorCode.INVALID_REQUEST, "Neither a topic name nor a topic id was specified.");
        }
    }

    private void deleteNamed(String name) {
        if (requireNonNull(timesNamed.get(name)) > 1) {
            if (duplicateNames.add(name)) {
                add(name, Uuid.ZERO, ErrorCode.INVALID_REQUEST, "Duplicate topic name.");
            }
            return;
        }
        TopicImage topic = image.topics().topic(name);
        if (topic == null) {
            add(name, Uuid.ZERO, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.message());
        } else if (timesGiven.containsKey(topic.id())) {
            add(name, topic.id(), ErrorCode.INVALID_REQUEST, "The topic was specified both by name and by id.");
        } else {
            remove(topic);
        }
    }

    private void deleteGiven(Uuid id) {
        if (requireNonNull(timesGiven.get(id)) > 1) {
            if (duplicateIds.add(id)) {
                add(null, id, ErrorCode.INVALID_REQUEST, "Duplicate topic id.");
            }
            return;
        }
        TopicImage topic = image.topics().topic(id);
        if (topic == null) {
            add(null, id, ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_ID.message());
        } else if (timesNamed.getOrDefault(topic.name(), 0) != 1) {
            remove(topic);
        }
        // If the request also lists the topic once by name, deleteNamed() reports the error.
    }

    private void remove(TopicImage topic) {
        try {
            quota.record(topic.partitionCount());
        } catch (RejectedException e) {
            add(topic.name(), topic.id(), e.rejection().error(), e.rejection().message());
            return;
        }
        records.add(RemoveTopicRecord.builder().topicId(topic.id()).build());
        add(topic.name(), topic.id(), ErrorCode.NONE, null);
    }

    private void add(@Nullable String name, Uuid id, ErrorCode error, @Nullable String message) {
        results.add(DeletableTopicResult.builder().name(name).topicId(id).errorCode(error.code()).errorMessage(message)
                .build());
    }

    private static final class Call extends ControllerCall<DeleteTopicsRequest, DeleteTopicsResponse> {

        Call() {
            super(Api.DELETE_TOPICS, DeleteTopicsRequest::read, DeleteTopicsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, DeleteTopicsResponse> decide(CallContext call, DeleteTopicsRequest request) {
            ControllerState controller = call.controller();
            return call.charge(FIRST_WITH_QUOTA_ERROR,
                    quota -> new DeleteTopicsHandler(controller.image(), controller.settings(), quota)
                            .decide(byState(request, call.version()), call.version()));
        }

        @Override
        public DeleteTopicsResponse rejected(DeleteTopicsRequest request, short version, Rejection rejection) {
            List<DeletableTopicResult> results = new ArrayList<>();
            for (DeleteTopicState topic : byState(request, version).topics()) {
                results.add(DeletableTopicResult.builder().name(topic.name())
                        .topicId(topic.topicId()).errorCode(rejection.error().code()).errorMessage(rejection.message())
                        .build());
            }
            return DeleteTopicsResponse.builder().responses(results).build();
        }

        /** Requests before version 6 only have names. */
        private static DeleteTopicsRequest byState(DeleteTopicsRequest request, short version) {
            if (version >= FIRST_DELETE_BY_ID) {
                return request;
            }
            List<DeleteTopicState> topics = new ArrayList<>(request.topicNames().size());
            for (String name : request.topicNames()) {
                topics.add(DeleteTopicState.builder().name(name).build());
            }
            return request.toBuilder().topics(topics).topicNames(List.of()).build();
        }

        @Override
        public short error(DeleteTopicsResponse response) {
            return response.responses().isEmpty() ? 0 : response.responses().get(0).errorCode();
        }

        @Override
        public int timeoutMs(DeleteTopicsRequest request) {
            return request.timeoutMs();
        }
    }
}
