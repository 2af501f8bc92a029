package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each broker has a limit of replicas that follows its own size. */
class ReplicaLimitsTest {

    private static ErrorCode create(SimulatedNode broker, String name, int partitions) {
        var topic = CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(-1)
                .replicationFactor((short) -1).assignments(IntStream.range(0, partitions)
                        .mapToObj(index -> CreateTopicsRequest.CreatableReplicaAssignment.builder()
                                .partitionIndex(index).brokerIds(IntList.of(broker.id())).build())
                        .toList());
        return ErrorCode.forCode(broker.call(Api.CREATE_TOPICS, 7,
                CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic.build())).build(),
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
}
