package dev.seedlog.specs.broker.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A node that cannot load the zstd library rejects only the work that needs the library. */
class UnavailableCodecTest {

    private CodecInstances installed = CodecInstances.pureJava();
    @AutoClose
    private final Codecs codecs = new Codecs(installed);
    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(3)
            .nodeFactory((settings, observer) -> new SeedlogNodes(installed).create(settings, observer))
            .config("offsets.topic.compression.codec", "4").config("log.cleaner.backoff.ms", "100").start();

    @Test
    void aLeaderRejectsOnlyTheBatchesThatNeedTheLibrary() {
        cluster.createTopic(TopicSpec.named("t").replicas(1));
        cluster.createTopic(TopicSpec.named("recompressed").replicas(1).config("compression.type", "zstd"));
        assertEquals(ErrorCode.NONE, produce(1, "t", Compression.ZSTD));
        restartWithoutZstd(1);
        cluster.awaitLeader("t", 0, 1);
        cluster.awaitLeader("recompressed", 0, 1);

        assertEquals(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, produce(1, "t", Compression.ZSTD));
        assertEquals(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, produce(1, "recompressed", Compression.NONE));
        assertEquals(ErrorCode.NONE, produce(1, "t", Compression.LZ4));
        WireClient consumer = cluster.node(1).connect();
        assertEquals(List.of(0L, 1L), DataPath.baseOffsets(DataPath.fetch(consumer, "t", 0, 0)));
        assertEquals(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE.code(),
                DataPath.listOffset(consumer, 7, "t", DataPath.NOW).errorCode());
        cluster.allowUnavailable("t").allowUnavailable("recompressed");
    }

    @Test
    void aFollowerReplicatesALogThatItCannotCompact() {
        restartWithoutZstd(2);
        cluster.createTopic(TopicSpec.named("t").replicas(1, 2).config("cleanup.policy", "compact")
                .config("segment.ms", "1").config("min.cleanable.dirty.ratio", "0.01"));
        for (int i = 0; i < 3; i++) {
            assertEquals(ErrorCode.NONE, produce(1, "t", Compression.ZSTD));
            cluster.runFor(Duration.ofSeconds(1));
        }
        cluster.awaitUntil("the follower has stopped compacting", () -> cluster.node(2).metrics().entrySet().stream()
                .anyMatch(each -> each.getKey().contains("uncleanable-partitions-count") && each.getValue() > 0));
        assertEquals(ErrorCode.NONE, produce(1, "t", Compression.ZSTD));
        assertEquals(List.of(1, 2), cluster.isrOf("t", 0));
    }

    @Test
    void aGroupCoordinatorWritesWithoutCompression() {
        List.of(1, 2, 3).forEach(this::restartWithoutZstd);
        cluster.createTopic("t", 1, 3);
        OffsetCommitRequest commit = OffsetCommitRequest.builder().groupId("g").generationIdOrMemberEpoch(-1)
                .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t")
                        .partitions(List.of(OffsetCommitRequest.OffsetCommitRequestPartition.builder().build()))
                        .build()))
                .build();
        cluster.node(1).connect().call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("g").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(5));
        OffsetCommitResponse response = cluster.node(cluster.coordinatorOf("g").id()).connect()
                .call(Api.OFFSET_COMMIT, 8, commit, OffsetCommitResponse::read);
        assertEquals(0, response.topics().get(0).partitions().get(0).errorCode());
    }

    private void restartWithoutZstd(int nodeId) {
        installed = installed.without(Compression.ZSTD);
        cluster.node(nodeId).stop();
        cluster.node(nodeId).start();
        cluster.awaitServing();
    }

    private ErrorCode produce(int nodeId, String topic, Compression compression) {
        BatchBuilder batch = new BatchBuilder(codecs).begin(0, compression);
        BufferSlice key = BufferSlice.of(new byte[1]);
        batch.append(DataPath.NOW + cluster.nowNanos() / 1_000_000, key, key);
        return ErrorCode.forCode(
                DataPath.produce(cluster.node(nodeId).connect(), topic, 0, batch.build().toByteArray()).errorCode());
    }
}
