package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.BrokerRegistrationResponse;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsResponse;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Supplies field values that make a request succeed, such as an existing topic and ids from earlier responses. Values
 * are looked up by field name, optionally qualified by an API or structure ({@code FindCoordinator.key}).
 */
public final class ValidValues implements RequestGenerator.Values {

    private static final int TIMEOUT_MS = 10_000;
    private static final byte LITERAL = 3;
    private static final byte ALLOW = 3;
    private static final byte TOPIC = 2;
    private static final Step JOIN = new Step(Api.JOIN_GROUP, 3);
    private static final Step SYNC = new Step(Api.SYNC_GROUP, 3);
    private static final Step RESET = new Step(Api.ALTER_SHARE_GROUP_OFFSETS, 0);
    private static final Step INIT = new Step(Api.INIT_PRODUCER_ID, 4);

    private final Map<String, Object> values = new TreeMap<>();

    /** A request to send. */
    public record Step(Api api, short version) {

        private Step(Api api, int version) {
            this(api, (short) version);
        }
    }

    /**
     * @param name the name of its group, its transactional id, and a topic that it creates
     * @param records a batch for the first partition of the topic
     */
    public ValidValues(String name, String user, String topic, Uuid topicId, Payload records) {
        addRecords(topic, topicId, records);
        addGroups(name);
        addConsumerGroups(name, topic);
        addShareGroups(name, topic);
        addStreamsGroups(name, topic);
        addAdministration(name, topic);
        addSecurity(name, user);
    }

    /** The requests that must precede one of this API, in order. */
    public static List<Step> stepsBefore(Api api) {
        return switch (api) {
            case JOIN_GROUP, SYNC_GROUP, LEAVE_GROUP -> List.of(JOIN);
            case HEARTBEAT, DESCRIBE_GROUPS, LIST_GROUPS -> List.of(JOIN, SYNC);
            case CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE ->
                    List.of(new Step(Api.CONSUMER_GROUP_HEARTBEAT, 1));
            case SHARE_GROUP_DESCRIBE -> List.of(new Step(Api.SHARE_GROUP_HEARTBEAT, 1));
            case SHARE_FETCH, READ_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE_SUMMARY, DESCRIBE_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS ->
                    List.of(RESET);
            case SHARE_ACKNOWLEDGE -> List.of(RESET, new Step(Api.SHARE_FETCH, 2));
            case WRITE_SHARE_GROUP_STATE -> List.of(RESET, new Step(Api.READ_SHARE_GROUP_STATE, 0));
            case STREAMS_GROUP_DESCRIBE -> List.of(new Step(Api.STREAMS_GROUP_HEARTBEAT, 0));
            case OFFSET_FETCH, OFFSET_DELETE, DELETE_GROUPS -> List.of(new Step(Api.OFFSET_COMMIT, 8));
            case ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, WRITE_TXN_MARKERS -> List.of(INIT);
            case TXN_OFFSET_COMMIT -> List.of(INIT, new Step(Api.ADD_OFFSETS_TO_TXN, 3));
            case END_TXN, DESCRIBE_TRANSACTIONS, LIST_TRANSACTIONS ->
                    List.of(INIT, new Step(Api.ADD_PARTITIONS_TO_TXN, 3));
            case DELETE_TOPICS, CREATE_PARTITIONS -> List.of(new Step(Api.CREATE_TOPICS, 7));
            case DESCRIBE_ACLS, DELETE_ACLS -> List.of(new Step(Api.CREATE_ACLS, 3));
            case RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN, DESCRIBE_DELEGATION_TOKEN ->
                    List.of(new Step(Api.CREATE_DELEGATION_TOKEN, 3));
            case DESCRIBE_CLIENT_QUOTAS -> List.of(new Step(Api.ALTER_CLIENT_QUOTAS, 1));
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> List.of(new Step(Api.ALTER_USER_SCRAM_CREDENTIALS, 0));
            case PUSH_TELEMETRY -> List.of(new Step(Api.GET_TELEMETRY_SUBSCRIPTIONS, 0));
            case BROKER_HEARTBEAT, UNREGISTER_BROKER, ALLOCATE_PRODUCER_IDS, ALTER_PARTITION, ASSIGN_REPLICAS_TO_DIRS ->
                    List.of(new Step(Api.BROKER_REGISTRATION, 4));
            case UNREGISTER_CONTROLLER -> List.of(new Step(Api.CONTROLLER_REGISTRATION, 0));
            default -> List.of();
        };
    }

    private void addRecords(String topic, Uuid topicId, Payload records) {
        put(topic, "name", "topic", "Cursor.topicName");
        put(topicId, "topicId");
        put(records, "records");
        put(List.of(0), "AddPartitionsToTxnTopic.partitions", "AlterReplicaLogDirTopic.partitions",
                "DescribableLogDirTopic.partitions", "TopicPartitions.partitions", "partitionIndexes");
        put((short) -1, "acks");
        put(-1, "ListOffsets.replicaId");
        put(-1L, "timestamp");
        put(0, "forgottenTopicsData");
        put(1 << 20, "partitionMaxBytes");
        put(TIMEOUT_MS, "timeoutMs", "sessionTimeoutMs", "rebalanceTimeoutMs", "transactionTimeoutMs");
    }

    private void addGroups(String name) {
        put(name, "groupId", "FindCoordinator.key", "transactionalId", "v3AndBelowTransactionalId");
        put(List.of(name), "coordinatorKeys", "DescribeGroups.groups", "groupsNames", "transactionalIds");
        put(null, "Produce.transactionalId");
        put("connect", "protocolType");
        put("simple", "JoinGroupRequestProtocol.name", "protocolName");
        put(BufferSlice.of(new byte[] {1}), "metadata", "assignment");
        put(".*", "transactionalIdPattern");
        put(true, "committed", "includeAuthorizedOperations");
    }

    private void addConsumerGroups(String name, String topic) {
        put(name, "ConsumerGroupHeartbeat.memberId");
        put(List.of(name), "groupIds");
        put(List.of(topic), "subscribedTopicNames");
        put(topic + ".*", "subscribedTopicRegex");
        put("range", "serverAssignor");
        put(0, "ConsumerGroupHeartbeat.topicPartitions");
    }

    private void addShareGroups(String name, String topic) {
        put(name, "ShareGroupHeartbeat.memberId", "ShareFetch.memberId", "ShareAcknowledge.memberId");
        put(topic, "AlterShareGroupOffsets.topicName", "DescribeShareGroupOffsets.topicName",
                "DeleteShareGroupOffsets.topicName");
        put(List.of(0), "DescribeShareGroupOffsetsRequestTopic.partitions");
        put(0, "ShareFetch.acknowledgementBatches");
        put(1, "ShareAcknowledge.shareSessionEpoch", "maxRecords", "batchSize");
        put(TIMEOUT_MS, "ShareFetch.maxWaitMs");
        put(List.of((byte) 1), "acknowledgeTypes");
        put(100, "stateEpoch");
    }

    private void addStreamsGroups(String name, String topic) {
        put(name, "StreamsGroupHeartbeat.memberId", "processId", "TopicInfo.name");
        put(List.of(topic), "Subtopology.sourceTopics");
        put("cleanup.policy", "KeyValue.key");
        put("compact", "KeyValue.value");
        put(0, "activeTasks", "standbyTasks", "warmupTasks", "Subtopology.repartitionSourceTopics");
        put("0", "TaskOffset.subtopologyId");
    }

    private void addAdministration(String name, String topic) {
        put(name, "CreatableTopic.name", "DeleteTopicState.name", "CreatePartitionsTopic.name", "entityName", "match");
        put(List.of(name), "topicNames");
        put(Uuid.ZERO, "DeleteTopicState.topicId", "MetadataRequestTopic.topicId");
        put(1, "numPartitions");
        put((short) 1, "replicationFactor");
        put(0, "CreatableTopic.assignments");
        put(2, "count");
        put(null, "CreatePartitionsTopic.assignments");
        put(TOPIC, "resourceType");
        put(topic, "resourceName");
        put(null, "configurationKeys");
        put("retention.ms", "CreatableTopicConfig.name", "AlterableConfig.name");
        put("-1", "CreatableTopicConfig.value", "AlterableConfig.value");
        put("client-id", "entityType");
        put("producer_byte_rate", "OpData.key");
        put(1e6, "OpData.value");
        put("__cluster_metadata", "topicName", "TopicSnapshot.name");
        put("seedlog", "clientSoftwareName", "clientSoftwareVersion");
        put(null, "ApiVersions.clusterId");
        put(-1, "ApiVersions.nodeId");
        put(true, "includeSynonyms", "includeDocumentation", "includeClusterAuthorizedOperations",
                "includeTopicAuthorizedOperations");
    }

    private void addSecurity(String name, String user) {
        put(TOPIC, "resourceTypeFilter");
        put(name, "AclCreation.resourceName", "resourceNameFilter", "UserName.name", "ScramCredentialUpsertion.name");
        put(LITERAL, "resourcePatternType", "patternTypeFilter");
        put("User:" + name, "principal", "principalFilter");
        put("*", "AclCreation.host", "hostFilter");
        put((byte) AclOperation.READ.code(), "operation");
        put(ALLOW, "permissionType");
        put("User", "principalType", "ownerPrincipalType");
        put(user, "principalName", "ownerPrincipalName");
        put((long) TIMEOUT_MS, "maxLifetimeMs", "renewPeriodMs");
        put(0, "deletions");
        put((byte) 1, "ScramCredentialUpsertion.mechanism");
        put(4_096, "iterations");
        put(BufferSlice.of(new byte[32]), "salt", "saltedPassword");
        put("PLAIN", "SaslHandshake.mechanism");
    }

    /** Sets the value of fields. */
    public void put(@Nullable Object value, String... fields) {
        for (String field : fields) {
            values.put(field, value);
        }
    }

    /** Takes the ids in a response for later requests. */
    public void learn(WireMessage response) {
        if (response instanceof JoinGroupResponse joined) {
            put(joined.memberId(), "memberId");
            put(joined.generationId(), "generationId");
        } else if (response instanceof ConsumerGroupHeartbeatResponse member) {
            put(member.memberEpoch(), "ConsumerGroupHeartbeat.memberEpoch");
            put(1, "ConsumerGroupHeartbeat.topicPartitions");
        } else if (response instanceof InitProducerIdResponse producer) {
            put(producer.producerId(), "producerId", "v3AndBelowProducerId");
            put(producer.producerEpoch(), "producerEpoch", "v3AndBelowProducerEpoch");
        } else if (response instanceof CreateDelegationTokenResponse token) {
            put(BufferSlice.of(token.hmac().toByteArray()), "hmac");
        } else if (response instanceof BrokerRegistrationResponse broker) {
            put(broker.brokerEpoch(), "brokerEpoch");
        } else if (response instanceof GetTelemetrySubscriptionsResponse subscription) {
            put(subscription.clientInstanceId(), "clientInstanceId");
            put(subscription.subscriptionId(), "subscriptionId");
        }
    }

    @Override
    public Object of(RequestGenerator.Field field) {
        for (String key : field.lookupNames()) {
            if (values.containsKey(key)) {
                return values.get(key);
            }
        }
        return RequestGenerator.DEFAULT;
    }
}
