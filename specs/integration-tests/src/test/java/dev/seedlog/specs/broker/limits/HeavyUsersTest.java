package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The default budgets of a heap of 512 MB serve honest heavy users, as Kafka does. */
class HeavyUsersTest extends SingleNodeTest {

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("offsets.topic.num.partitions", "50");
    }

    /** With their metadata, these offsets take as much as 10,000 usual ones. */
    @Test
    void oneGroupTakesMoreThanTheShareOfItsPartition() {
        createTopic("t", 300);
        cluster.coordinatorOf("mirror");
        cluster.runFor(Duration.ofSeconds(2));
        List<OffsetCommitRequestPartition> offsets = IntStream.range(0, 300)
                .mapToObj(partition -> OffsetCommitRequestPartition.builder().partitionIndex(partition)
                        .committedMetadata("m".repeat(4_000)).build())
                .toList();
        OffsetCommitRequest request = OffsetCommitRequest.builder().groupId("mirror").generationIdOrMemberEpoch(-1)
                .memberId("").topics(List.of(OffsetCommitRequestTopic.builder().name("t").partitions(offsets).build()))
                .build();
        client.call(Api.OFFSET_COMMIT, 8, request, OffsetCommitResponse::read).topics().get(0).partitions()
                .forEach(partition -> assertEquals(0, partition.errorCode()));
    }

    /** The limit is read from its metric, because so many producers would take long to simulate. */
    @Test
    void twentyThousandShortLivedProducersFitIntoEightPartitions() {
        createTopic("t", 1);
        DataPath.produce(client, "t", 0, DataPath.bytes(Batches.at(DataPath.NOW).producer(1, 0, 0).records(1, 1)));
        double entries = producerBytes("Max") * shards() / producerBytes("Used");
        assertTrue(entries > 20_000 * 8, entries + " entries");
    }

    /** Flink's sink with eight subtasks and a checkpoint every 30 seconds; this heap is half of Kafka's default. */
    @Test
    void halfAWeekOfTransactionalIdsPerCheckpointCausesNoWarning() {
        assertEquals(ErrorCode.NONE,
                new TransactionalId(() -> client, cluster, "parcel-scans-sink-7-20159").awaitInit(60_000));
        String metric = "kafka.server:type=Budget,name=%s,resource=transaction-bytes";
        double ids = node.metrics().get(metric.formatted("Max")) * shards()
                / node.metrics().get(metric.formatted("Used"));
        assertTrue(0.7 * ids > 161_280 / 2, ids + " ids");
    }

    private double producerBytes(String metric) {
        return node.metrics().get("kafka.server:type=Budget,name=" + metric + ",resource=producer-bytes");
    }
}
