package dev.seedlog.specs.cluster.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A follower without records has no leader epoch by which its leader could notice a divergence. */
class EmptyFollowerTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller").start();

    @Test
    void aFollowerThatIsProposedForTheIsrIsNotSentBack() {
        TopicClient topic = TopicClient.create(cluster,
                TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(1).config("retention.ms", "-1"));
        topic.produceAll(1, 5);
        cluster.node(2).stop().isolateFrom(cluster.node(1)).start().awaitServing();
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(List.of(1), cluster.isrOf("orders", 0));
        cluster.node(3).pause();

        fetchAsFollower(DataPath.from(0, 5).toBuilder().logStartOffset(0).lastFetchedEpoch(0));
        var afterRetention = fetchAsFollower(DataPath.from(0, 5).toBuilder().logStartOffset(5));

        assertEquals(0, afterRetention.errorCode());
        assertEquals(-1, afterRetention.divergingEpoch().endOffset());
        cluster.node(3).resume();
        cluster.heal();
    }

    private FetchResponse.PartitionData fetchAsFollower(FetchRequest.FetchPartition.Builder partition) {
        MetadataImage image = cluster.node(1).metadata();
        var follower = FetchRequest.ReplicaState.builder().replicaId(2).replicaEpoch(image.cluster().brokerEpoch(2));
        var topic = FetchRequest.FetchTopic.builder().topicId(image.topics().topic("orders").id())
                .partitions(List.of(partition.build()));
        var request = FetchRequest.builder().replicaState(follower.build()).topics(List.of(topic.build()));
        return DataPath.partitions(cluster.node(1).call(Api.FETCH, 15, request.build(), FetchResponse::read)).get(0);
    }

    @Test
    void theStartOfADroppedHistoryHidesNoLaterRecord() {
        cluster.allowDataLoss().allowDeleteRecords("orders");
        TopicClient topic = TopicClient.create(cluster,
                TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(1).config("retention.ms", "-1"));
        cluster.node(2).stop();
        topic.produceAll(1, 5);
        assertTrue(cluster.call(RecordCalls.deleteBefore(ORDERS, 5)).isOk());
        cluster.node(1).stop();
        cluster.node(2).start().awaitServing();
        assertTrue(cluster.call(PlacementCalls.electUnclean(ORDERS)).isOk());
        cluster.runFor(Duration.ofSeconds(1));
        topic.produceAll(2, 10);

        cluster.node(1).start();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.node(2).stop();

        assertEquals(0, DataPath.fetch(cluster.node(1).connect(), "orders", 0, 0).logStartOffset());
    }
}
