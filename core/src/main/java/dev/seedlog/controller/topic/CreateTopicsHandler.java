package dev.seedlog.controller.topic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.budget.MutationQuota;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.PolicyDecisions;
import dev.seedlog.controller.call.RandomUuids;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.controller.config.SeedlogFeature;
import dev.seedlog.controller.placement.NewPartitions;
import dev.seedlog.controller.placement.ReplicaPlacer;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.plugin.PolicyPlugin;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicResult;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Handles CreateTopics, versions 2 to 7. Each topic is created or rejected on its own. Results are returned in request
 * order, except that duplicate names are rejected and listed last.
 */
public final class CreateTopicsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<CreateTopicsRequest, CreateTopicsResponse> CALL = new Call();

    /** The first version with the error THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short FIRST_WITH_QUOTA_ERROR = 6;
    private static final int BY_DEFAULT = -1;

    private final MetadataImage image;
    private final ControllerSettings settings;
    private final ConfigSchema schema;
    private final RandomSource random;
    private final MutationQuota quota;
    private final ReplicaPlacer placer;
    private final @Nullable PolicyDecisions policies;
    private final RecordList records = new RecordList();

    CreateTopicsHandler(ControllerState controller, MutationQuota quota, @Nullable PolicyDecisions policies) {
        this.policies = policies;
        this.image = controller.image();
        this.settings = controller.settings();
        this.schema = controller.schema();
        this.random = controller.random();
        this.placer = new ReplicaPlacer(image, controller.replicaCapacity(), controller.random());
        this.quota = quota;
    }

    Decision<MetadataRecord, CreateTopicsResponse> decide(CreateTopicsRequest request) {
        TreeSet<String> names = new TreeSet<>();
        TreeSet<String> duplicates = new TreeSet<>();
        for (CreatableTopic topic : request.topics()) {
            if (!names.add(topic.name())) {
                duplicates.add(topic.name());
            }
        }
        List<CreatableTopicResult> results = new ArrayList<>();
        for (CreatableTopic topic : request.topics()) {
            if (!duplicates.contains(topic.name())) {
                results.add(createOrReject(topic));
            }
        }
        for (String name : duplicates) {
            results.add(rejected(name, new Rejection(ErrorCode.INVALID_REQUEST, "Duplicate topic name.")));
        }
        CreateTopicsResponse response = CreateTopicsResponse.builder().topics(results).build();
        return request.validateOnly() ? Decision.read(response) : Decision.atomic(records.list(), response);
    }

    private CreatableTopicResult createOrReject(CreatableTopic topic) {
        try {
            requireNewName(topic.name());
            TreePMap<String, String> configs = configs(topic);
            Map<Integer, PartitionImage> partitions =
                    topic.assignments().isEmpty() ? placed(topic) : assigned(topic);
            Rejection violation = checkPolicies(topic, configs, partitions);
            if (violation != null) {
                return rejected(topic.name(), violation);
            }
            quota.record(partitions.size());
            return create(topic.name(), configs, partitions);
        } catch (RejectedException e) {
            if (e.rejection().error() == ErrorCode.POLICY_VIOLATION) {
                // The limit applies to the whole request, not to this topic.
                throw e;
            }
            return rejected(topic.name(), e.rejection());
        }
    }

    /** As in Kafka, a new topic's configuration must also pass the configuration change policy. */
    private @Nullable Rejection checkPolicies(CreatableTopic topic, Map<String, String> requested,
            Map<Integer, PartitionImage> partitions) {
        if (policies == null) {
            return null;
        }
        Map<String, String> configs = schema.normalize(ConfigResource.TOPIC, requested);
        Rejection violation = configs.isEmpty() ? null : policies.check(ConfigResource.topic(topic.name()), configs);
        if (violation != null) {
            return violation;
        }
        if (topic.assignments().isEmpty()) {
            short factor = (short) requireNonNull(partitions.get(0)).replicas().size();
            return policies
                    .check(new PolicyPlugin.TopicCreation(topic.name(), partitions.size(), factor, null, configs));
        }
        Map<Integer, List<Integer>> assignments = new TreeMap<>();
        partitions.forEach((id, partition) -> assignments.put(id, partition.replicas()));
        return policies.check(new PolicyPlugin.TopicCreation(topic.name(), null, null, assignments, configs));
    }

    private void requireNewName(String name) {
        if (name.equals(TopicNames.CLUSTER_METADATA)) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "Topic " + name + " cannot be created.");
        }
        if (image.topics().topic(name) != null) {
            throw new RejectedException(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        String problem = TopicNames.problem(name);
        if (problem != null) {
            throw new RejectedException(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
        }
        String colliding = TopicNames.colliding(image.topics(), name);
        if (colliding != null) {
            throw new RejectedException(ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "Topic '" + name + "' collides with existing topic: " + colliding);
        }
    }

    private TreePMap<String, String> configs(CreatableTopic topic) {
        TreePMap<String, String> configs = TreePMap.empty();
        List<String> withoutValue = new ArrayList<>();
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null) {
                withoutValue.add(config.name());
            } else {
                configs = configs.plus(config.name(), config.value());
            }
        }
        if (!withoutValue.isEmpty()) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG,
                    "Topic configs without a value: " + String.join(",", withoutValue));
        }
        schema.validate(image.configs(), ConfigResource.topic(topic.name()), configs);
        SeedlogFeature.requireForTiering(image, ConfigResource.topic(topic.name()), configs);
        return configs;
    }

    private Map<Integer, PartitionImage> placed(CreatableTopic topic) {
        if (topic.replicationFactor() < BY_DEFAULT || topic.replicationFactor() == 0) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, "Replication factor "
                    + topic.replicationFactor() + " must be larger than 0, or -1 for the default.");
        }
        if (topic.numPartitions() < BY_DEFAULT || topic.numPartitions() == 0) {
            throw new RejectedException(ErrorCode.INVALID_PARTITIONS, "The number of partitions, "
                    + topic.numPartitions() + ", must be larger than 0, or -1 for the default.");
        }
        // num.partitions and default.replication.factor apply where the request specifies -1.
        int count = topic.numPartitions() == BY_DEFAULT ? settings.defaultPartitions() : topic.numPartitions();
        OptionalInt factor = topic.replicationFactor() == BY_DEFAULT ? settings.defaultReplicationFactor()
                : OptionalInt.of(topic.replicationFactor());
        records.reservePartitions(count);
        quota.requireWithinRate();
        Map<Integer, PartitionImage> partitions = new TreeMap<>();
        List<IntList> placed = factor.isPresent() ? placer.place(List.of(), count, factor.getAsInt())
                : placer.placeWithDefaultFactor(count);
        for (IntList replicas : placed) {
            int id = partitions.size();
            partitions.put(id, NewPartitions.create(image, replicas, ErrorCode.INVALID_REPLICATION_FACTOR, id));
        }
        return partitions;
    }

    private Map<Integer, PartitionImage> assigned(CreatableTopic topic) {
        if (topic.replicationFactor() != BY_DEFAULT) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "With a manual partition assignment the replication factor must be -1.");
        }
        if (topic.numPartitions() != BY_DEFAULT) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "With a manual partition assignment the number of partitions must be -1.");
        }
        records.reservePartitions(topic.assignments().size());
        Map<Integer, PartitionImage> partitions = new TreeMap<>();
        int factor = 0;
        for (CreatableReplicaAssignment assignment : topic.assignments()) {
            int id = assignment.partitionIndex();
            if (partitions.containsKey(id)) {
                throw new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "Partition " + id + " has more than one manual assignment.");
            }
            NewPartitions.requireValid(image.cluster(), assignment.brokerIds(), factor);
            placer.reserve(assignment.brokerIds());
            factor = assignment.brokerIds().size();
            partitions.put(id, NewPartitions.create(image, assignment.brokerIds(),
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT, id));
        }
        for (int id = 0; id < partitions.size(); id++) {
            if (!partitions.containsKey(id)) {
                throw new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "The manual assignment must number partitions consecutively from 0, but partition " + id
                                + " is missing.");
            }
        }
        return partitions;
    }

    private CreatableTopicResult create(String name, TreePMap<String, String> configs,
            Map<Integer, PartitionImage> partitions) {
        Uuid id = newId();
        RecordList ofTopic = new RecordList();
        ofTopic.add(TopicRecord.builder().name(name).topicId(id).build());
        configs.forEach((key, value) -> ofTopic.add(ConfigRecord.builder().resourceType(ConfigResource.TOPIC)
                .resourceName(name).name(key).value(value).build()));
        partitions
                .forEach((partition, created) -> ofTopic.add(created.toRecord(id, partition, image.metadataVersion())));
        records.addAll(ofTopic);
        short factor = (short) requireNonNull(partitions.get(0)).replicas().size();
        return CreatableTopicResult.builder().errorMessage(null)
                .name(name)
                .topicId(id)
                .numPartitions(partitions.size())
                .replicationFactor(factor)
                .configs(schema.effectiveTopicConfigs(image.configs(), configs, factor))
                .build();
    }

    private Uuid newId() {
        Uuid id = RandomUuids.generate(random);
        while (image.topics().topic(id) != null) {
            id = RandomUuids.generate(random);
        }
        return id;
    }

    private static CreatableTopicResult rejected(String name, Rejection rejection) {
        return CreatableTopicResult.builder().name(name).errorCode(rejection.error().code())
                .errorMessage(rejection.message()).build();
    }

    private static final class Call extends ControllerCall<CreateTopicsRequest, CreateTopicsResponse> {

        Call() {
            super(Api.CREATE_TOPICS, CreateTopicsRequest::read, CreateTopicsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, CreateTopicsResponse> decide(CallContext call, CreateTopicsRequest request) {
            return call.charge(FIRST_WITH_QUOTA_ERROR,
                    quota -> new CreateTopicsHandler(call.controller(), quota, call.policies()).decide(request));
        }

        @Override
        public CreateTopicsResponse rejected(CreateTopicsRequest request, short version, Rejection rejection) {
            Map<String, CreatableTopicResult> byName = new LinkedHashMap<>();
            for (CreatableTopic topic : request.topics()) {
                byName.put(topic.name(), CreatableTopicResult.builder().name(topic.name())
                        .errorCode(rejection.error().code()).errorMessage(rejection.message()).build());
            }
            return CreateTopicsResponse.builder().topics(new ArrayList<>(byName.values())).build();
        }

        @Override
        public short error(CreateTopicsResponse response) {
            return response.topics().isEmpty() ? 0 : response.topics().get(0).errorCode();
        }

        @Override
        public int timeoutMs(CreateTopicsRequest request) {
            return request.timeoutMs();
        }
    }
}
