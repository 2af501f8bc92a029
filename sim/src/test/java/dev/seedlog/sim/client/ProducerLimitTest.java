package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.client.TransactionFixture.Reader;
import dev.seedlog.sim.client.TransactionFixture.Writer;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.DescribeProducersResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions in replicated partitions that have capacity for one producer id. The oracle checks their markers. */
class ProducerLimitTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aRejectedTransactionEndsAndNoReplicaRemembersItsProducer(int transactionVersion) {
        SimulatedCluster.Builder cluster =
                ClusterDriver.simulated(1).controllers(1).brokers(3).config("seedlog.producer.state.max.bytes", "256");
        try (TransactionFixture t = new TransactionFixture(cluster, 3, transactionVersion)) {
            t.cluster.oracle().recorder().transactional("orders");
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            Writer known = t.writer("known", 60_000);
            known.send(1);
            known.end(true);
            List<Long> onlyKnown = List.of(known.session.producerId());

            t.writer("rejected", 1_000).send(2);
            // The coordinator aborts at the timeout. Its marker follows the first record and its commit.
            t.cluster.awaitUntil(() -> t.late.lastStableOffset() == 3);
            assertEquals(onlyKnown, producersOfLeader(t.cluster));

            SimulatedNode first = t.cluster.leaderOf("orders", 0);
            first.stop();
            assertEquals(onlyKnown, producersOfLeader(t.cluster), "a former follower");
            first.start();

            known.send(3);
            known.end(true);
            t.cluster.stepUntil(() -> committed.values.size() == 4);
            assertEquals(List.of(1, 1, 3, 3), committed.values.stream().sorted().toList());
        }
    }

    private static List<Long> producersOfLeader(SimulatedCluster cluster) {
        var request = DescribeProducersRequest.builder().topics(List.of(
                DescribeProducersRequest.TopicRequest.builder().name("orders").partitionIndexes(List.of(0)).build()))
                .build();
        return cluster.leaderOf("orders", 0).call(Api.DESCRIBE_PRODUCERS, 0, request, DescribeProducersResponse::read)
                .topics().get(0).partitions().get(0).activeProducers().stream()
                .map(DescribeProducersResponse.ProducerState::producerId).toList();
    }
}
