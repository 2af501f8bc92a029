package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each broker has a limit of replicas that follows its own size. */
class ReplicaLimitsTest {

    private static ErrorCode create(SimulatedNode broker, String name, int partitions) {
        var topic = CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(-1)
                .replicationFactor((short) -1).assignments(IntStream.range(0, partitions)
                        .mapToObj(index -> CreateTopicsRequest.CreatableReplicaAssignment.builder()
                                .partitionIndex(index).brokerIds(IntList.of(broker.id())).build())
                        .toList());
        return send(broker, List.of(topic.build()));
    }

    private static ErrorCode send(SimulatedNode broker, List<CreateTopicsRequest.CreatableTopic> topics) {
        return ErrorCode.forCode(broker.call(Api.CREATE_TOPICS, 7,
                CreateTopicsRequest.builder().timeoutMs(30_000).topics(topics).build(),
                CreateTopicsResponse::read).topics().get(0).errorCode());
    }

    @Test
    void theLimitsOfBrokersOutliveTheirHeartbeatsAndTheController() {
        try (var cluster = ClusterDriver.simulated(1).roles("controller", "broker", "broker")
                .nodeConfig(1, "seedlog.broker.max.replicas", "5").nodeConfig(2, "seedlog.broker.max.replicas", "2")
                .nodeConfig(3, "seedlog.max.open.files", "256").config("seedlog.directory.epoch.interval.ms", "1000")
                .start()) {
            assertEquals(ErrorCode.NONE, create(cluster.node(2), "small", 2));
            cluster.awaitUntil(() -> !cluster.metadata().cluster().broker(2).directoryEpochs().byDirectory().isEmpty());
            cluster.node(1).restart();

            assertEquals(ErrorCode.POLICY_VIOLATION, create(cluster.node(2), "more", 1));
            assertEquals(ErrorCode.POLICY_VIOLATION, create(cluster.node(3), "large", 161));
            assertEquals(ErrorCode.NONE, create(cluster.node(3), "large", 10));
        }
    }

    @Test
    void placementPassesOverAFullBrokerWhileOthersHaveSpace() {
        try (var cluster = ClusterDriver.simulated(1).brokers(3).config("seedlog.broker.max.replicas", "20")
                .nodeConfig(1, "seedlog.broker.max.replicas", "3").start()) {
            assertEquals(ErrorCode.NONE, place(cluster, 6, 2, "first", "second"));
            assertEquals(ErrorCode.POLICY_VIOLATION, place(cluster, 1, 3, "everywhere"));
            assertEquals(ErrorCode.NONE, place(cluster, 19, 1, "rest"));
            assertEquals(ErrorCode.POLICY_VIOLATION, place(cluster, 1, 1, "more"));
        }
    }

    private static ErrorCode place(SimulatedCluster cluster, int partitions, int factor, String... names) {
        return send(cluster.node(1), Stream.of(names).map(name -> CreateTopicsRequest.CreatableTopic.builder()
                .name(name).numPartitions(partitions).replicationFactor((short) factor).build()).toList());
    }
}
