package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import dev.seedlog.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Log directories that get no new replicas (KIP-1066). */
@OnOneAndThreeShards
class CordonedDirectoriesTest extends SingleNodeTest {

    private static final String KEY = "cordoned.log.dirs";
    private static final String FIRST = "/data/first";
    private static final String SECOND = "/data/second";
    private static final String METRIC = "kafka.log:type=LogManager,name=";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.dirs", FIRST + "," + SECOND);
    }

    @Test
    void aCordonedDirectoryGetsNoReplicas() {
        assertEquals(ErrorCode.NONE, cordon(SECOND));
        createTopic("orders", 6);

        assertEquals(List.of(false, true), describe(5).stream().map(DescribeLogDirsResult::isCordoned).toList());
        assertEquals(List.of(1, 0), describe(4).stream().map(result -> result.topics().size()).toList());
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, moveTo(SECOND));
        assertEquals(1, node.metrics().get(METRIC + "CordonedLogDirectoryCount"));
        assertEquals(1, node.metrics().get(METRIC + "LogDirectoryCordoned,logDirectory=" + SECOND));

        assertEquals(ErrorCode.NONE, cordon(""));
        assertEquals(ErrorCode.NONE, moveTo(SECOND));
    }

    @Test
    void aBrokerWithOnlyCordonedDirectoriesGetsNoReplicas() {
        restartWith(KEY, "*");
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, tryCreateTopic());

        assertEquals(ErrorCode.NONE, cordon(FIRST));
        assertEquals(ErrorCode.NONE, tryCreateTopic());
    }

    @Test
    void rejectsDirectoriesThatTheBrokerDoesNotHave() {
        assertEquals(ErrorCode.INVALID_REQUEST, cordon("/data/third"));
        assertEquals(ErrorCode.INVALID_REQUEST, cordon("*," + FIRST));
        assertThrows(ConfigException.class, node.config(KEY, "/data/third")::nodeConfig);
        node.config(KEY, null);
    }

    @Test
    void aRelativeDirectoryIsReportedAsAbsoluteAndFoundByEitherPath() {
        restartWith("log.dirs", FIRST + ",data/third");
        createTopic("orders", 1);

        assertEquals(List.of(FIRST, "/data/third"), describe(5).stream().map(DescribeLogDirsResult::logDir).toList());
        for (String path : List.of("/data/third", "data/third", "./data//third/")) {
            assertEquals(ErrorCode.NONE, cordon(path));
            assertEquals(1, node.metrics().get(METRIC + "LogDirectoryCordoned,logDirectory=/data/third"));
            assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, moveTo(path));
            assertEquals(ErrorCode.NONE, cordon(""));
            assertEquals(ErrorCode.NONE, moveTo(path));
        }
    }

    @Test
    void otherNodesCannotCheckAPathAndOnlyRemoveOne() {
        assertEquals(ErrorCode.INVALID_CONFIG, cordon(cluster, node.controllerAddress(), node, "second"));
        assertEquals(ErrorCode.NONE, cordon(FIRST + "," + SECOND));

        assertEquals(ErrorCode.NONE, cordon(cluster, node.controllerAddress(), node, SECOND));
        assertEquals(ErrorCode.NONE, cordon(cluster, node.controllerAddress(), node, "*"));
        try (SimulatedCluster two = ClusterDriver.simulated(2).brokers(2).start()) {
            assertEquals(ErrorCode.INVALID_REQUEST, cordon(two, two.node(1).address(), two.node(2), "/absent"));
        }
    }

    @Test
    void anEarlierMetadataVersionRejectsTheSetting() {
        try (SimulatedCluster old = ClusterDriver.simulated(2).brokers(2).metadataVersion("4.2").start()) {
            assertEquals(ErrorCode.INVALID_CONFIG, cordon(old, old.node(2).address(), old.node(2), "*"));
        }
    }

    private ErrorCode cordon(String directories) {
        ErrorCode error = cordon(cluster, node.address(), node, directories);
        cluster.runFor(Duration.ofMillis(100));
        return error;
    }

    private static ErrorCode cordon(SimulatedCluster in, HostPort at, SimulatedNode broker, String directories) {
        AdminCall<Void> call = ConfigCalls.alterBroker(broker.id(), Map.of(KEY, directories));
        return ErrorCode.forCode(in.call(at, Api.INCREMENTAL_ALTER_CONFIGS, 1, call.request((short) 1),
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
    }

    private List<DescribeLogDirsResult> describe(int version) {
        return client.call(Api.DESCRIBE_LOG_DIRS, version, DescribeLogDirsRequest.builder().topics(null).build(),
                DescribeLogDirsResponse::read).results();
    }

    private ErrorCode moveTo(String directory) {
        AdminCall<Void> call = PlacementCalls.moveToDirectory(new TopicPartition("orders", 0), directory);
        return ErrorCode.forCode(client.call(Api.ALTER_REPLICA_LOG_DIRS, 2, call.request((short) 2),
                AlterReplicaLogDirsResponse::read).results().get(0).partitions().get(0).errorCode());
    }

    private ErrorCode tryCreateTopic() {
        CreateTopicsRequest request = CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name("orders").numPartitions(1)
                        .replicationFactor((short) 1).build()))
                .build();
        return ErrorCode.forCode(
                client.call(Api.CREATE_TOPICS, 7, request, CreateTopicsResponse::read).topics().get(0).errorCode());
    }
}
