package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.hostile.RequestGenerator.Field;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.ShareAcknowledgeResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Acts as a tenant that has every permission on its own prefix, and stores large input for the nodes to process later:
 * long configuration values, oversized request fields, and compression bombs that a share group rejects into a
 * dead-letter topic. The size sweep tries such inputs systematically; this action combines them with faults.
 */
final class OversizedState implements HostileAction {

    static final String PREFIX = "tenant";
    static final String DEAD_LETTER_TOPIC = "dlq." + PREFIX;

    private static final TopicPartition PARTITION = new TopicPartition(PREFIX, 0);
    private static final List<Api> STORING_APIS = List.of(Api.JOIN_GROUP, Api.OFFSET_COMMIT, Api.INIT_PRODUCER_ID,
            Api.CONSUMER_GROUP_HEARTBEAT, Api.SHARE_GROUP_HEARTBEAT, Api.ALTER_SHARE_GROUP_OFFSETS, Api.SHARE_FETCH);
    /** The fault budget depends on {@code min.insync.replicas}. */
    private static final List<ConfigKey> NUMERIC_KEYS = ConfigDefinition.TOPIC.keys().stream()
            .filter(key -> key.type().isNumber() && !key.equals(TopicConfigKeys.MIN_INSYNC_REPLICAS)).toList();
    private static final List<Map<String, String>> TOPIC_KINDS = List.of(Map.of(), Map.of("cleanup.policy", "compact"),
            Map.of("remote.storage.enable", "true"));
    private static final int MAX_SIZE = 8_000;
    private static final int STEP_DELAY_MS = 500;
    /** Just large enough to need a reservation of native memory. */
    private static final int BOMB_MIB = 3;
    private static final int MAX_WINDOW_LOG = 27;
    private static final byte REJECT = 3;

    private long nextOffset;

    @Override
    public void start(HostileClient client) {
        HostileConnection connection = client.connect();
        connection.whenReady(() -> {
            createTopic(client, connection, PREFIX, client.oneOf(TOPIC_KINDS));
            createTopic(client, connection, DEAD_LETTER_TOPIC, Map.of("errors.deadletterqueue.group.enable", "true"));
            setLongValue(client, connection);
            configure(client, connection, ConfigResource.GROUP, Map.of("errors.deadletterqueue.topic.name",
                    DEAD_LETTER_TOPIC, "errors.deadletterqueue.copy.record.enable", "true"), response -> {
                        client.topics().watch(PREFIX);
                        client.after(STEP_DELAY_MS, () -> useTopic(client));
                    });
        });
    }

    private static ValidValues values(HostileClient client, String name) {
        return new ValidValues(name, HostileUser.NAME, PREFIX, client.topics().id(PREFIX),
                Payload.of(BufferSlice.of(ZstdBomb.batch(client.workload().codecs(),
                        client.env().clock().epochMillis(), MAX_WINDOW_LOG, BOMB_MIB))));
    }

    private static void send(HostileConnection connection, Api api, RequestGenerator.Values values,
            Consumer<WireMessage> onResponse) {
        connection.send(api, api.highestVersion(), RequestGenerator.generate(api, api.highestVersion(), values),
                onResponse);
    }

    private static void createTopic(HostileClient client, HostileConnection connection, String name,
            Map<String, String> configs) {
        ValidValues values = values(client, name);
        values.put(client.workload().plan().topics().get(0).replicas(), "replicationFactor");
        values.put(new TreeMap<>(configs).entrySet().stream().map(config -> CreateTopicsRequest.CreatableTopicConfig
                .builder().name(config.getKey()).value(config.getValue()).build()).toList(), "configs");
        send(connection, Api.CREATE_TOPICS, values, response -> {});
    }

    private static void configure(HostileClient client, HostileConnection connection, byte resourceType,
            Map<String, String> configs, Consumer<WireMessage> onResponse) {
        ValidValues values = values(client, PREFIX);
        values.put(resourceType, "resourceType");
        values.put(
                new TreeMap<>(configs).entrySet().stream().map(config -> IncrementalAlterConfigsRequest.AlterableConfig
                        .builder().name(config.getKey()).value(config.getValue()).build()).toList(),
                "configs");
        send(connection, Api.INCREMENTAL_ALTER_CONFIGS, values, onResponse);
    }

    private static void setLongValue(HostileClient client, HostileConnection connection) {
        ConfigKey key = client.oneOf(NUMERIC_KEYS);
        String value = LongConfigValues.of(key, ConfigKey.MAX_SCALAR_LENGTH + client.random().nextInt(2));
        configure(client, connection, ConfigResource.TOPIC, Map.of(key.name(), value), response -> {
            short error = ((IncrementalAlterConfigsResponse) response).responses().get(0).errorCode();
            client.reachedIf(RunSituation.CONFIG_LENGTH_LIMIT_REACHED,
                    value.length() > ConfigKey.MAX_SCALAR_LENGTH && error == ErrorCode.INVALID_CONFIG.code());
            if (value.length() > ConfigKey.MAX_SCALAR_LENGTH && error == 0) {
                client.broken("state-limit-exceeded", Scope.CLUSTER,
                        key + " was set to a value of " + value.length() + " characters");
            }
        });
    }

    /** Group requests go to every broker, because one of the brokers is the coordinator. */
    private void useTopic(HostileClient client) {
        HostPort leader = client.topics().findLeader(PARTITION);
        if (leader == null || client.workload().ending()) {
            return;
        }
        ValidValues values = values(client, PREFIX);
        for (HostPort broker : client.workload().bootstrap()) {
            HostileConnection connection = client.connect(broker);
            connection.whenReady(() -> {
                if (nextOffset == 0) {
                    send(connection, Api.ALTER_SHARE_GROUP_OFFSETS, values, response -> {});
                }
                sendOversizedField(client, connection);
            });
        }
        HostileConnection connection = client.connect(leader);
        send(connection, Api.PRODUCE, values,
                produced -> client.after(STEP_DELAY_MS, () -> rejectRecord(client, connection, values)));
    }

    private void rejectRecord(HostileClient client, HostileConnection connection, ValidValues values) {
        values.put(List.of(REJECT), "acknowledgeTypes");
        values.put(nextOffset, "firstOffset", "lastOffset");
        send(connection, Api.SHARE_FETCH, values,
                fetched -> send(connection, Api.SHARE_ACKNOWLEDGE, values, response -> {
                    if (((ShareAcknowledgeResponse) response).responses().stream()
                            .anyMatch(topic -> topic.partitions().get(0).errorCode() == 0)) {
                        client.env().probes().hit("hostile.bomb-rejected");
                        nextOffset++;
                    }
                    connection.close();
                }));
    }

    private static void sendOversizedField(HostileClient client, HostileConnection connection) {
        Api api = client.oneOf(STORING_APIS);
        Field field = client.oneOf(OversizedValues.fieldsOf(api));
        String name = PREFIX + "-" + client.random().nextInt(Integer.MAX_VALUE);
        int size = client.random().nextInt(field.isList() ? MAX_SIZE / name.length() : MAX_SIZE);
        send(connection, api, new OversizedValues(values(client, name), field, size, name, 1),
                response -> connection.close());
    }
}
