package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.wire.ErrorCode.INVALID_TOPIC_EXCEPTION;
import static dev.seedlog.wire.ErrorCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.cluster.ClientProgram;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without an authorizer, every client has all permissions. It still cannot bypass the budgets of coordinators. */
class InternalTopicsTest {

    private static final String OFFSETS = "__consumer_offsets";
    private static final byte BROKER = 4;
    private static final String KEY_OF_A_GROUP = "0002" + "0001" + "67";
    private static final ClientSettings TOOL = new ClientSettings("__admin_client", Nanos.ofSeconds(10),
            Nanos.ofMillis(10), Nanos.ofSeconds(1), Map.of(Api.PRODUCE, (short) 12));

    private static SimulatedCluster.Builder cluster() {
        return ClusterDriver.simulated(1).controllers(1).brokers(1).config("offsets.topic.num.partitions", "2");
    }

    @Test
    void clientsCannotWriteToThem() {
        try (SimulatedCluster cluster = cluster().start()) {
            cluster.coordinatorOf("g");
            assertEquals(INVALID_TOPIC_EXCEPTION, appendTombstone(cluster));
            assertEquals(INVALID_TOPIC_EXCEPTION.code(), appendByTopicId(cluster));
        }
    }

    @Test
    void anAdministratorCreatesThemAheadOfTimeAndTheyAreCompacted() {
        try (SimulatedCluster cluster = cluster().start()) {
            for (String topic : List.of(OFFSETS, "__transaction_state")) {
                assertEquals(ErrorCode.INVALID_CONFIG, cluster.call(
                        TopicCalls.create(topic, 1, (short) 1, Map.of("cleanup.policy", "delete"))).error());
                assertEquals(ErrorCode.INVALID_PARTITIONS,
                        cluster.call(TopicCalls.create(topic, 1_001, (short) 1, Map.of())).error());
                assertEquals(NONE, create(cluster, topic));
                assertEquals("compact", cluster.metadata().configs()
                        .of(new ConfigResource(ConfigResource.TOPIC, topic)).get("cleanup.policy"));
            }
            cluster.coordinatorOf("g");
            assertEquals(1, cluster.metadata().topics().topic(OFFSETS).partitionCount());
            assertEquals(INVALID_TOPIC_EXCEPTION, create(cluster, "__share_group_state"));
        }
    }

    @Test
    void clientsCannotAddPartitions() {
        try (SimulatedCluster cluster = cluster().start()) {
            cluster.coordinatorOf("g");
            assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS, create(cluster, OFFSETS));
            assertEquals(INVALID_TOPIC_EXCEPTION, cluster.call(TopicCalls.addPartitions(OFFSETS, 3)).error());
            assertEquals(2, cluster.metadata().topics().topic(OFFSETS).partitionCount());
        }
    }

    @Test
    void clientsCannotChangeTheSetting() {
        try (SimulatedCluster cluster = cluster().start()) {
            var setting = IncrementalAlterConfigsRequest.AlterableConfig.builder()
                    .name("seedlog.internal.topics.writable").value("true").build();
            for (String broker : List.of("", "2")) {
                var request = IncrementalAlterConfigsRequest.builder().resources(List.of(
                        IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(BROKER)
                                .resourceName(broker).configs(List.of(setting)).build()))
                        .build();
                assertEquals(ErrorCode.INVALID_REQUEST.code(), cluster.node(2).call(Api.INCREMENTAL_ALTER_CONFIGS, 1,
                        request, IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
            }
        }
    }

    @Test
    void anOperatorCanAllowBoth() {
        try (SimulatedCluster cluster = cluster().config("seedlog.internal.topics.writable", "true").start()) {
            assertEquals(NONE, create(cluster, OFFSETS));
            assertEquals(NONE, cluster.call(TopicCalls.addPartitions(OFFSETS, 3)).error());
            assertEquals(NONE, appendTombstone(cluster));
        }
    }

    private static short appendByTopicId(SimulatedCluster cluster) {
        var bytes = Batches.at(1).keyed().records(1, 20);
        ProduceRequest request = ProduceRequest.builder().acks((short) 1).topicData(List.of(
                ProduceRequest.TopicProduceData.builder().topicId(TopicClient.of(cluster, OFFSETS).id())
                        .partitionData(List.of(ProduceRequest.PartitionProduceData.builder()
                                .records(Payload.of(new BufferSlice(bytes, 0, bytes.capacity()))).build()))
                        .build()))
                .build();
        return cluster.leaderOf(OFFSETS, 0).connect().clientId("__admin_client")
                .call(Api.PRODUCE, 13, request, ProduceResponse::read).responses().get(0).partitionResponses().get(0)
                .errorCode();
    }

    private static ErrorCode create(SimulatedCluster cluster, String topic) {
        return cluster.call(TopicCalls.create(topic, 1, (short) 1, Map.of())).error();
    }

    /** Appends with the client id that Kafka demands. */
    private static ErrorCode appendTombstone(SimulatedCluster cluster) {
        List<ErrorCode> result = new ArrayList<>();
        AdminListener<Void> listener = new AdminListener<>() {
            @Override
            public void onDone(Void nothing) {
                result.add(NONE);
            }

            @Override
            public void onFailed(ErrorCode error, String message, boolean certain) {
                result.add(error);
            }
        };
        cluster.startClient("tool", new ClientProgram(cluster.brokerAddresses(), TOOL,
                (env, client) -> new AdminClient(env, client, Nanos.ofSeconds(30))
                        .call(tombstone(env.clock().epochMillis()), listener)));
        cluster.awaitUntil(() -> !result.isEmpty());
        return result.get(0);
    }

    private static AdminCall<Void> tombstone(long nowMs) {
        BatchBuilder batch = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        batch.append(nowMs, BufferSlice.of(HexFormat.of().parseHex(KEY_OF_A_GROUP)), null);
        ProduceRequest request = ProduceRequest.builder().acks((short) -1).timeoutMs(5_000).topicData(List.of(
                ProduceRequest.TopicProduceData.builder().name(OFFSETS).partitionData(List.of(
                        ProduceRequest.PartitionProduceData.builder().records(Payload.of(batch.build())).build()))
                        .build()))
                .build();
        return new SimpleCall<>(Api.PRODUCE, new AdminCall.LeaderOf(new TopicPartition(OFFSETS, 0)), version -> request,
                (body, version) -> AdminCall.Response.failed(ProduceResponse.read(body, version).responses().get(0)
                        .partitionResponses().get(0).errorCode(), null));
    }
}
