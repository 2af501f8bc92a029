package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.real.TestCertificates;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.RetainedMemory;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A quiet node holds no buffer of finished work. The records here are larger than any buffer that a pool keeps. */
class FinishedWorkTest {
    private static final int VALUE_BYTES = 1_200_000;
    private static final long SMALL_HEAP_BYTES = 128 << 20;
    private static final Map<String, String> SMALL_POOLS = Map.of("seedlog.remote.cache.bytes", "100000",
            "seedlog.remote.chunk.bytes", "65536");

    private static SimulatedCluster.Builder simulated() {
        return ClusterDriver.simulated(1).brokers(2).shards(2).configs(LargeRecords.SETTINGS).configs(SMALL_POOLS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"8000000", "100000"})
    void recordsLeaveNoBufferBehind(String turnWork) throws IOException {
        try (var cluster = simulated().config("seedlog.remote.storage.url", "s3://bucket/cluster")
                .config("seedlog.event.loop.max.work", turnWork).start()) {
            takeEachPath(cluster, VALUE_BYTES);
        }
    }

    @Test
    @Tag("slow")
    void norDoTheyOnRealSocketsWithTls(@TempDir Path bucket) throws IOException {
        TestCertificates certificates = TestCertificates.get();
        try (var cluster = ClusterDriver.real().roles("broker,controller", "broker,controller").shards(2)
                .configs(LargeRecords.SETTINGS).configs(SMALL_POOLS).configs(certificates.settings(certificates.node()))
                .config("listeners", "PLAINTEXT://localhost:0,SSL://localhost:0,CONTROLLER://localhost:0")
                .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT")
                .config("inter.broker.listener.name", "SSL")
                .config("seedlog.remote.storage.url", bucket.toUri().toString()).start()) {
            takeEachPath(cluster, 4 * VALUE_BYTES);
        }
    }

    private static void takeEachPath(ClusterDriver cluster, int valueBytes) throws IOException {
        long bytesBefore = new RetainedMemory(cluster).bytes();
        LargeRecords records = new LargeRecords(cluster, valueBytes);
        byte[] plain = records.batch(Compression.NONE);
        records.replicate("plain", Map.of(), plain);
        assertNoBuffer(cluster, valueBytes, "an append");
        records.read("plain");
        assertNoBuffer(cluster, valueBytes, "a search and a fetch");
        records.create("small", Map.of("segment.bytes", "1048576"));
        assertEquals(ErrorCode.RECORD_LIST_TOO_LARGE, records.produce("small", 0, plain));
        assertNoBuffer(cluster, valueBytes, "a rejection");
        records.replicate("snappy", Map.of(), new LargeRecords(cluster, 4 * VALUE_BYTES).snappyBlock());
        records.read("snappy");
        assertNoBuffer(cluster, valueBytes, "a decompression");
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            records.replicate("to-" + codec, Map.of("compression.type", codec), plain);
        }
        assertNoBuffer(cluster, valueBytes, "a recompression");
        records.compact("compacted", plain);
        assertNoBuffer(cluster, valueBytes, "a compaction");
        records.tier("tiered", plain);
        assertNoBuffer(cluster, valueBytes, "an upload");
        records.read("tiered");
        assertNoBuffer(cluster, valueBytes, "a remote read");
        long keptBytes = (new RetainedMemory(cluster).bytes() - bytesBefore) / cluster.brokers().size();
        assertTrue(keptBytes < HeapBudget.POOLS.of(SMALL_HEAP_BYTES) + HeapBudget.CODECS.of(SMALL_HEAP_BYTES),
                "each broker keeps " + keptBytes + " bytes");
    }

    @Test
    void norDoRecoveryRepairsAndMoves() {
        try (var cluster = simulated().config("log.dirs", "/a,/b").config("seedlog.scrub.pause.ms", "1000").start()) {
            LargeRecords records = new LargeRecords(cluster, VALUE_BYTES);
            records.replicate("t", Map.of(), records.batch(Compression.NONE));
            SimulatedNode follower = cluster.node(2).kill().start().awaitServing();
            assertNoBuffer(cluster, VALUE_BYTES, "a recovery");

            TopicPartition partition = new TopicPartition("t", 0);
            String segment = follower.server().directoryOf(partition) + "/00000000000000000000.log";
            follower.disk().media().rot(segment, 1_000, 1);
            cluster.awaitUntil("the segment is repaired", () -> !follower.disk().isCorrupt(segment));
            assertNoBuffer(cluster, VALUE_BYTES, "a repair");

            String target = segment.startsWith("/a") ? "/b" : "/a";
            var topic = AlterReplicaLogDirTopic.builder().name("t").partitions(List.of(0)).build();
            follower.call(Api.ALTER_REPLICA_LOG_DIRS, 2, AlterReplicaLogDirsRequest.builder()
                    .dirs(List.of(AlterReplicaLogDir.builder().path(target).topics(List.of(topic)).build())).build(),
                    AlterReplicaLogDirsResponse::read);
            cluster.awaitUntil("the replica has moved", () -> follower.disk().isDirectory(target + "/t-0"));
            assertNoBuffer(cluster, VALUE_BYTES, "a move");
        }
    }

    @Test
    void norDoesAProduceThatWaitsForItsFollower() {
        try (var cluster = simulated().controllers(1).start()) {
            cluster.createTopic(TopicSpec.named("t").replicationFactor(2));
            cluster.followersOf("t", 0).get(0).pause();
            WireClient producer = cluster.leaderOf("t", 0).connect();
            producer.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, 0,
                    DataPath.ALL, DataPath.bytes(Batches.at(DataPath.NOW).records(1, VALUE_BYTES))));
            assertNoBuffer(cluster, VALUE_BYTES, "the leader's append");
            assertFalse(producer.hasResponse());
        }
    }

    @Test
    void norDoesTheCacheOfUploadedRecordsAMinuteAfterItsLastReader() {
        try (var cluster = ClusterDriver.simulated(1).brokers(2).configs(LargeRecords.SETTINGS)
                .config("seedlog.remote.storage.url", "s3://bucket/cluster").start()) {
            LargeRecords records = new LargeRecords(cluster, VALUE_BYTES);
            records.tier("tiered", records.batch(Compression.NONE));
            records.read("tiered");
            cluster.runFor(Duration.ofSeconds(50));
            assertFalse(new RetainedMemory(cluster).buffersOf(VALUE_BYTES).isEmpty());
            cluster.runFor(Duration.ofSeconds(10));
            assertNoBuffer(cluster, VALUE_BYTES, "a minute without a reader");
        }
    }

    @Test
    void norDoCoordinators() {
        try (var cluster =
                simulated().brokers(1).config("offsets.topic.num.partitions", "1").topic("t", 1, 1).start()) {
            var offset =
                    OffsetCommitRequest.OffsetCommitRequestPartition.builder().committedMetadata("m".repeat(4_000));
            var topic = OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t")
                    .partitions(Collections.nCopies(VALUE_BYTES / 4_000, offset.build())).build();
            var commit = OffsetCommitRequest.builder().groupId("g").topics(List.of(topic)).build();
            SimulatedNode node = cluster.node(1);
            node.call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("g").build(),
                    FindCoordinatorResponse::read);
            cluster.runFor(Duration.ofSeconds(2));
            assertEquals(0, node.call(Api.OFFSET_COMMIT, 8, commit, OffsetCommitResponse::read).topics().get(0)
                    .partitions().get(0).errorCode());
            assertNoBuffer(cluster, VALUE_BYTES, "a commit");
            node.restart();
            assertNoBuffer(cluster, VALUE_BYTES, "a load");
        }
    }

    private static void assertNoBuffer(ClusterDriver cluster, int minBytes, String work) {
        List<String> held;
        int attempts = 0;
        do {
            cluster.runFor(Duration.ofSeconds(1));
            held = new RetainedMemory(cluster).buffersOf(minBytes);
        } while (!held.isEmpty() && ++attempts < 6);
        assertEquals(List.of(), held, "after " + work);
    }
}
