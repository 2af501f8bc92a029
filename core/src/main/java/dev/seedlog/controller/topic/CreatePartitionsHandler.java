package dev.seedlog.controller.topic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.budget.MutationQuota;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.placement.NewPartitions;
import dev.seedlog.controller.placement.ReplicaPlacer;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.EpochJumps;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreatePartitionsRequest;
import dev.seedlog.wire.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import dev.seedlog.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import dev.seedlog.wire.message.CreatePartitionsResponse;
import dev.seedlog.wire.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Handles CreatePartitions, versions 0 to 3. Each topic in the request succeeds or fails independently. */
public final class CreatePartitionsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<CreatePartitionsRequest, CreatePartitionsResponse> CALL = new Call();

    /** The first version with the error THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short FIRST_WITH_QUOTA_ERROR = 3;

    private final MetadataImage image;
    private final MutationQuota quota;
    private final ReplicaPlacer placer;
    private final RecordList records = new RecordList();

    CreatePartitionsHandler(ControllerState controller, MutationQuota quota) {
        this.image = controller.image();
        this.placer = new ReplicaPlacer(image, controller.replicaCapacity(), controller.random());
        this.quota = quota;
    }

    Decision<MetadataRecord, CreatePartitionsResponse> decide(CreatePartitionsRequest request) {
        TreeSet<String> names = new TreeSet<>();
        TreeSet<String> duplicates = new TreeSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!names.add(topic.name())) {
                duplicates.add(topic.name());
            }
        }
        List<CreatePartitionsTopicResult> results = new ArrayList<>();
        for (String name : duplicates) {
            results.add(result(name, new Rejection(ErrorCode.INVALID_REQUEST, "Duplicate topic name.")));
        }
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!duplicates.contains(topic.name())) {
                results.add(growOrReject(topic));
            }
        }
        CreatePartitionsResponse response = CreatePartitionsResponse.builder().results(results).build();
        return request.validateOnly() ? Decision.read(response) : Decision.atomic(records.list(), response);
    }

    private CreatePartitionsTopicResult growOrReject(CreatePartitionsTopic topic) {
        try {
            records.addAll(grow(topic));
            return result(topic.name(), Rejection.of(ErrorCode.NONE));
        } catch (RejectedException e) {
            if (e.rejection().error() == ErrorCode.POLICY_VIOLATION) {
                // The limit applies to the whole request, not to this topic.
                throw e;
            }
            return result(topic.name(), e.rejection());
        }
    }

    private RecordList grow(CreatePartitionsTopic asked) {
        TopicImage topic = image.topics().topic(asked.name());
        if (topic == null) {
            throw new RejectedException(Rejection.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        }
        int before = topic.partitionCount();
        if (asked.count() == before) {
            throw new RejectedException(ErrorCode.INVALID_PARTITIONS, "Topic already has " + before + " partition(s).");
        }
        if (asked.count() < before) {
            throw new RejectedException(ErrorCode.INVALID_PARTITIONS, "Topic " + topic.name() + " has " + before
                    + " partition(s), so " + asked.count() + " would not be an increase.");
        }
        records.reservePartitions(asked.count() - before);
        quota.requireWithinRate();
        List<IntList> placed = asked.assignments() == null ? place(topic, asked.count()) : assigned(topic, asked);
        ErrorCode ifNoneLive = asked.assignments() == null ? ErrorCode.INVALID_REPLICATION_FACTOR
                : ErrorCode.INVALID_REPLICA_ASSIGNMENT;
        quota.record(placed.size());
        RecordList ofTopic = new RecordList();
        // A metadata recovery may have lost partitions with these numbers. An offline broker may still have their logs.
        int leaderEpoch = topic.maxLeaderEpoch();
        for (int i = 0; i < placed.size(); i++) {
            int id = before + i;
            PartitionImage created = NewPartitions.create(image, placed.get(i), ifNoneLive, id);
            ofTopic.add((leaderEpoch < EpochJumps.LEADER_EPOCH ? created : created.withLeaderEpoch(leaderEpoch))
                    .toRecord(topic.id(), id, image.metadataVersion()));
        }
        return ofTopic;
    }

    private List<IntList> place(TopicImage topic, int count) {
        return placer.place(topic.partitions().values(),
                count - topic.partitionCount(), replicationFactor(topic));
    }

    private List<IntList> assigned(TopicImage topic, CreatePartitionsTopic asked) {
        int more = asked.count() - topic.partitionCount();
        if (requireNonNull(asked.assignments()).size() != more) {
            throw new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    more + " partition(s) are to be added, but " + asked.assignments().size() + " are assigned.");
        }
        List<IntList> placed = new ArrayList<>();
        for (CreatePartitionsAssignment assignment : asked.assignments()) {
            NewPartitions.requireValid(image.cluster(), assignment.brokerIds(), replicationFactor(topic));
            placer.reserve(assignment.brokerIds());
            placed.add(assignment.brokerIds());
        }
        return placed;
    }

    /** The number of replicas of the first partition, without those that a reassignment removes. */
    private static int replicationFactor(TopicImage topic) {
        ReplicaAssignment assignment =
                requireNonNull(topic.partitions().get(topic.partitions().firstKey())).assignment();
        return assignment.replicas().size() - assignment.removing().size();
    }

    private static CreatePartitionsTopicResult result(String name, Rejection rejection) {
        return CreatePartitionsTopicResult.builder().name(name).errorCode(rejection.error().code())
                .errorMessage(rejection.message()).build();
    }

    private static final class Call
            extends ControllerCall<CreatePartitionsRequest, CreatePartitionsResponse> {

        Call() {
            super(Api.CREATE_PARTITIONS, CreatePartitionsRequest::read, CreatePartitionsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, CreatePartitionsResponse> decide(
                CallContext call, CreatePartitionsRequest request) {
            return call.charge(FIRST_WITH_QUOTA_ERROR,
                    quota -> new CreatePartitionsHandler(call.controller(), quota).decide(request));
        }

        @Override
        public CreatePartitionsResponse rejected(CreatePartitionsRequest request, short version, Rejection rejection) {
            List<CreatePartitionsTopicResult> results = new ArrayList<>();
            for (CreatePartitionsTopic topic : request.topics()) {
                results.add(CreatePartitionsTopicResult.builder().name(topic.name())
                        .errorCode(rejection.error().code()).errorMessage(rejection.message()).build());
            }
            return CreatePartitionsResponse.builder().results(results).build();
        }

        @Override
        public short error(CreatePartitionsResponse response) {
            return response.results().isEmpty() ? 0 : response.results().get(0).errorCode();
        }

        @Override
        public int timeoutMs(CreatePartitionsRequest request) {
            return request.timeoutMs();
        }
    }
}
