package dev.seedlog.specs.broker.limits;

import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.THROTTLING_QUOTA_EXCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.Batches;
import dev.seedlog.replica.leader.ProducerBudget;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Expired producers whose batches a broker reads again do not keep new producers out of a partition. */
class ExpiredProducersTest {

    private static final int MAX_PRODUCERS = 30;

    private int nextProducerId;

    private static SimulatedCluster start(int replicas) {
        return ClusterDriver.simulated(1).brokers(3).shards(1)
                .config("seedlog.producer.state.max.bytes", "" + MAX_PRODUCERS * ProducerBudget.PRODUCER_BYTES)
                .config("producer.id.expiration.ms", "60000")
                .config("producer.id.expiration.check.interval.ms", "1000")
                .config("log.retention.ms", "-1")
                .config("min.insync.replicas", "1")
                .topic("t", 1, replicas).start();
    }

    private ErrorCode produceAsNewProducer(SimulatedCluster cluster) {
        WireClient client = cluster.leaderOf("t", 0).connect();
        return ErrorCode.forCode(DataPath.produce(client, "t", 0,
                DataPath.bytes(Batches.at(DataPath.NOW).producer(nextProducerId++, 0, 0).records(1, 1))).errorCode());
    }

    private void fillBudgetAndAwaitExpiration(SimulatedCluster cluster) {
        for (int i = 0; i < MAX_PRODUCERS; i++) {
            assertEquals(NONE, produceAsNewProducer(cluster));
        }
        assertEquals(THROTTLING_QUOTA_EXCEEDED, produceAsNewProducer(cluster));
        cluster.runFor(Duration.ofMinutes(2));
        assertEquals(NONE, produceAsNewProducer(cluster));
    }

    @Test
    void afterRecoveryHasReplayedTheirSegment() {
        try (SimulatedCluster cluster = start(1)) {
            fillBudgetAndAwaitExpiration(cluster);
            cluster.leaderOf("t", 0).kill().start().awaitServing();
            cluster.runFor(Duration.ofSeconds(5));
            assertEquals(NONE, produceAsNewProducer(cluster));
        }
    }

    @Test
    void afterAFollowerHasCaughtUpAndBecomeTheLeader() {
        try (SimulatedCluster cluster = start(2)) {
            var leader = cluster.leaderOf("t", 0);
            var follower = cluster.node(cluster.isrOf("t", 0).stream().filter(id -> id != leader.id()).findFirst()
                    .orElseThrow()).stop();
            fillBudgetAndAwaitExpiration(cluster);
            follower.start();
            cluster.awaitUntil(() -> cluster.isrOf("t", 0).contains(follower.id()));
            leader.stop();
            cluster.runFor(Duration.ofSeconds(5));
            assertEquals(NONE, produceAsNewProducer(cluster));
        }
    }
}
