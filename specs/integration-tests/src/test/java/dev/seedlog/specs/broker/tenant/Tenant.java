package dev.seedlog.specs.broker.tenant;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A user of a {@link TenantCluster}, with one connection that is reopened whenever the broker closes it. */
final class Tenant {

    static final String CLIENT_ID = "tenant";

    private static final byte REJECT = 3;
    private static final int MAX_POLLS = 8;
    /** Later versions are for brokers only. */
    private static final short LAST_CLIENT_ADD_PARTITIONS_VERSION = 3;

    private final TenantCluster cluster;
    private final String user;
    private final Map<Api, Short> versions = new EnumMap<>(Api.class);
    private final Map<String, Integer> createdTopics = new LinkedHashMap<>();
    private final long timestampMs;
    private WireClient connection;
    private String clientId = CLIENT_ID;
    private int names;

    Tenant(TenantCluster cluster, String user) {
        this.cluster = cluster;
        this.user = user;
        timestampMs = cluster.driver.node(1).machine().clock().epochMillis();
        connection = cluster.connect(user);
        connection.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read).apiKeys()
                .forEach(served -> versions.put(Api.forId(served.apiKey()), served.maxVersion()));
        versions.put(Api.ADD_PARTITIONS_TO_TXN, LAST_CLIENT_ADD_PARTITIONS_VERSION);
    }

    /** Whether an API only describes or lists stored state. */
    static boolean isQuery(Api api) {
        return api.apiName().contains("Describe") || api.apiName().startsWith("List") || api == Api.OFFSET_FETCH;
    }

    /** Whether a response has no errors. Null stands for a closed connection. */
    static boolean succeeded(WireMessage response) {
        return errorsIn(response).isEmpty();
    }

    static Set<ErrorCode> errorsIn(WireMessage response) {
        if (response == null) {
            return Set.of(ErrorCode.NETWORK_EXCEPTION);
        }
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        response.countErrors(code -> errors.add(ErrorCode.forCode(code)));
        errors.remove(ErrorCode.NONE);
        return errors;
    }

    /** The user's name, which is also the name of its initial topic. */
    String user() {
        return user;
    }

    String newName() {
        return user + "-" + names++;
    }

    long timestampMs() {
        return timestampMs;
    }

    Set<Api> apis() {
        return versions.keySet();
    }

    short versionOf(Api api) {
        return versions.get(api);
    }

    void clientId(String id) {
        clientId = id;
    }

    boolean isAuthorizedFor(Api api) {
        return !errorsIn(call(api, values(newName()))).contains(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    }

    /** Valid values for requests about the initial topic, and about the group or transactional id with this name. */
    ValidValues values(String name) {
        return values(name, user);
    }

    ValidValues values(String name, String topic) {
        ValidValues values = new ValidValues(name, user, topic, cluster.topicId(topic),
                Payload.of(BufferSlice.of(smallBatch(0))));
        values.put(600_000, "sessionTimeoutMs", "transactionTimeoutMs");
        values.put(100, "ShareFetch.maxWaitMs");
        values.put(0, "Fetch.sessionEpoch");
        return values;
    }

    WireMessage call(Api api, RequestGenerator.Values values) {
        return call(api, versionOf(api), values);
    }

    /** Returns the response, or null if the broker closed the connection. */
    WireMessage call(Api api, short version, RequestGenerator.Values values) {
        if (connection.isClosed()) {
            connection = cluster.connect(user);
        }
        return connection.clientId(clientId).tryCall(api, version, RequestGenerator.generate(api, version, values),
                api::readResponse);
    }

    private WireMessage callForPartitions(Api api, ValidValues values, int partitions) {
        return call(api, new OversizedValues(values, null, 0, user, partitions));
    }

    boolean createTopic(String name, int partitions, Map<String, String> configs) {
        ValidValues values = values(name);
        values.put(-1, "numPartitions");
        values.put((short) -1, "replicationFactor");
        values.put(partitions, "CreatableTopic.assignments");
        values.put(List.of(2, 3), "brokerIds");
        values.put(configs.entrySet().stream().map(config -> CreateTopicsRequest.CreatableTopicConfig.builder()
                .name(config.getKey()).value(config.getValue()).build()).toList(), "configs");
        if (!succeeded(callForPartitions(Api.CREATE_TOPICS, values, partitions))) {
            return false;
        }
        createdTopics.put(name, partitions);
        cluster.driver.runFor(Duration.ofMillis(50));
        return true;
    }

    boolean configureGroup(String group, Map<String, String> configs) {
        return configure(ConfigResource.GROUP, group, configs);
    }

    boolean configure(byte resourceType, String name, Map<String, String> configs) {
        ValidValues values = values(name);
        values.put(resourceType, "resourceType");
        values.put(name, "resourceName");
        values.put(configs.entrySet().stream().map(config -> IncrementalAlterConfigsRequest.AlterableConfig.builder()
                .name(config.getKey()).value(config.getValue()).build()).toList(), "configs");
        return succeeded(call(Api.INCREMENTAL_ALTER_CONFIGS, values));
    }

    byte[] smallBatch(long laterMs) {
        return DataPath.bytes(Batches.at(timestampMs + laterMs).keyed().records(2, 10));
    }

    /** Appends a batch to each partition with acks=all. Stops and returns false at the first error. */
    boolean produce(String topic, int partitions, byte[] batch) {
        ValidValues values = values(user, topic);
        values.put(Payload.of(BufferSlice.of(batch)), "records");
        return IntStream.range(0, partitions).allMatch(partition -> {
            values.put(partition, "index");
            return succeeded(call(Api.PRODUCE, values));
        });
    }

    /** Appends records with a later timestamp, so that the earlier records can be compacted or uploaded. */
    void rollSegments(String topic, int partitions) {
        produce(topic, partitions, smallBatch(2_000));
    }

    /**
     * Starts a share group that acquires and rejects the first records of each partition. Returns whether it got any.
     */
    boolean rejectRecords(String group, String topic, int partitions) {
        ValidValues values = values(group, topic);
        callForPartitions(Api.ALTER_SHARE_GROUP_OFFSETS, values, partitions);
        values.put(500, "maxRecords", "batchSize");
        values.put(List.of(REJECT), "acknowledgeTypes");
        int epoch = 0;
        Set<Integer> rejected = new TreeSet<>();
        for (int poll = 0; poll < MAX_POLLS && rejected.size() < partitions; poll++) {
            values.put(epoch++, "shareSessionEpoch");
            var response = (ShareFetchResponse) callForPartitions(Api.SHARE_FETCH, values, partitions);
            if (response == null || response.errorCode() != 0) {
                epoch = 0;
                continue;
            }
            for (var partition : response.responses().stream().flatMap(each -> each.partitions().stream()).toList()) {
                for (var acquired : partition.acquiredRecords()) {
                    values.put(epoch++, "ShareAcknowledge.shareSessionEpoch");
                    values.put(partition.partitionIndex(), "partitionIndex");
                    values.put(acquired.firstOffset(), "firstOffset");
                    values.put(acquired.lastOffset(), "lastOffset");
                    if (succeeded(call(Api.SHARE_ACKNOWLEDGE, values))) {
                        rejected.add(partition.partitionIndex());
                    }
                }
            }
        }
        return !rejected.isEmpty();
    }

    /** Fetches from each topic that {@link #createTopic} created, and looks up a timestamp in it. */
    void readCreatedTopics() {
        createdTopics.forEach((topic, partitions) -> {
            ValidValues values = values(user, topic);
            values.put(timestampMs + 1, "timestamp");
            values.put(-1, "Fetch.sessionEpoch");
            callForPartitions(Api.LIST_OFFSETS, values, partitions);
            callForPartitions(Api.FETCH, values, partitions);
            call(Api.DESCRIBE_CONFIGS, values);
        });
    }
}
