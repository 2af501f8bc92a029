package dev.seedlog.specs.cluster.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.node.tool.DiscardCorruptProgram;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BrokerStatusField;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 2 returns with the log of a replica that was reassigned while the broker was down. */
class ReclaimedLogsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int IN_RECORD = 70;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1)
            .roles("broker", "broker", "broker", "controller").config("seedlog.shards", "2")
            .config("log.flush.interval.messages", "1").config("log.roll.ms", "4")
            .config("log.cleaner.backoff.ms", "500").config("log.cleaner.min.cleanable.ratio", "0.01")
            .config("seedlog.scrub.pause.ms", "1000").feature("seedlog.version", 1).start();
    @AutoClose
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final SimulatedNode leader = cluster.node(1);
    private final SimulatedNode absent = cluster.node(2);
    private TopicClient topic;
    private int timestampMs;
    private int valueBytes = 20;

    @ParameterizedTest
    @ValueSource(ints = {20, 300_000})
    void aRedundantLogIsDeleted(int recordBytes) {
        valueBytes = recordBytes;
        fillAndReassign("delete", 1, 3);
        write(10, 15);
        assertDeleted();
    }

    @Test
    void recordsBeyondTheRetentionSizeNeedNoCopy() {
        fillAndReassign("delete", 1, 3);
        cluster.allowDeleteRecords("orders");
        write(10, 20);
        topic.deleteRecordsBefore(1, 7);
        configure("retention.bytes", "100000");
        assertKept("retention does not explain");
        configure("retention.bytes", "1000");
        assertDeleted();
    }

    @Test
    void outdatedStaticDefaultsDoNotExpireRecords() {
        fillAndReassign("delete", 1, 3);
        cluster.allowDeleteRecords("orders");
        write(10, 20);
        topic.deleteRecordsBefore(1, 7);
        absent.config("log.retention.bytes", "1000");
        assertKept("the leader has different retention");
    }

    @Test
    void aChangeOfRetentionAbortsTheComparison() {
        valueBytes = 300_000;
        fillAndReassign("delete", 1, 3);
        absent.config("seedlog.balancer.throttle.bytes.per.second", "1000000").start();
        for (int second = 0; second < 70; second++) {
            configure("retention.bytes", Integer.toString(100_000_000 + second));
            cluster.runFor(Duration.ofSeconds(1));
        }
        var kept = cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(absent.address()))).value()
                .quarantinedLogs();
        assertTrue(kept.stream().anyMatch(log -> log.reason().contains("settings changed")), kept.toString());
    }

    @Test
    void compactedRecordsNeedNoCopy() {
        fillAndReassign("compact", 1, 3);
        write(3, 20);
        cluster.awaitUntil(() -> !filesOf(leader).offsets().contains(9L));
        assertDeleted();
    }

    @Test
    void theLogStaysUntilAllReplicasAreInSync() {
        fillAndReassign("delete", 1, 3);
        cluster.node(3).stop();
        assertKept("all replicas to be in sync");
        cluster.node(3).start();
        assertDeleted();
    }

    @Test
    void theLogStaysUntilEveryReplicaHasResponded() {
        fillAndReassign("delete", 1, 3);
        absent.isolateFrom(cluster.node(3)).start();
        cluster.runFor(Duration.ofSeconds(120));
        assertKept("replica on broker 3");
    }

    @ParameterizedTest
    @CsvSource({"delete,0,last stable offset is 5", "delete,10,offset 5 of", "compact,10,offset 5 of"})
    void theLogStaysAfterAnUncleanElection(String cleanupPolicy, int newRecords, String reason) {
        loseRecordsInUncleanElection(cleanupPolicy);
        write(100, 100 + newRecords);
        assertKept(reason);
    }

    @Test
    void compactionDoesNotHideAnUncleanElection() {
        loseRecordsInUncleanElection("compact");
        write(100, 105);
        write(100, 120);
        cluster.awaitUntil(() -> !filesOf(leader).offsets().contains(9L));
        assertKept("the leader is missing");
    }

    @Test
    void aLogBelowTheLogStartOffsetStaysUntilItExpires() {
        loseRecordsInUncleanElection("delete");
        write(100, 110);
        cluster.allowDeleteRecords("orders");
        topic.deleteRecordsBefore(1, 12);
        assertKept("retention does not explain");
        configure("retention.ms", "1000");
        assertDeleted();
    }

    @ParameterizedTest
    @CsvSource({"delete,0", "delete,7", "compact,0", "compact,7"})
    void theLogStaysIfTheLeaderHasAHoleOrHasDiscardedIt(String cleanupPolicy, int offset) {
        cluster.allowDataLoss();
        fillAndReassign(cleanupPolicy, 1);
        write(10, 20);
        filesOf(leader).flip(offset, IN_RECORD);
        assertKept("");
        discardCorruptRecords();
        assertKept("the leader is missing");
    }

    @Test
    void theLogStaysIfTheLeaderHasLostItsFirstSegment() {
        cluster.allowDataLoss();
        fillAndReassign("delete", 1);
        leader.stop().disk().lose(LogFileNames.file("/data/orders-0", 0, LogFileNames.LOG));
        leader.start().awaitServing();
        cluster.runFor(Duration.ofSeconds(5));
        assertKept("retention does not explain");
    }

    @Test
    void tieredRecordsAreOnlyACopyIfTheyCanBeRead() {
        cluster.config("seedlog.remote.storage.url", "s3://bucket/cluster")
                .config("log.retention.check.interval.ms", "500")
                .config("remote.log.storage.system.enable", "true").config("log.initial.task.delay.ms", "0")
                .config("remote.log.manager.task.interval.ms", "500");
        cluster.nodes().forEach(SimulatedNode::restart);
        cluster.awaitServing();
        fillAndReassign("delete", 1, 3);
        configure("remote.storage.enable", "true");
        configure("local.retention.bytes", "1");
        write(10, 20);
        cluster.awaitUntil(() -> !filesOf(leader).offsets().contains(9L));
        cluster.world().objectStore().faults().set(StoreFault.OUTAGE, 1_000);
        assertKept("");
        cluster.world().objectStore().clearFaults();
        cluster.runFor(Duration.ofMinutes(5));
        assertDeleted();
    }

    @Test
    void aCorruptLogStays() {
        fillAndReassign("delete", 1);
        filesOf(absent).flip(2, IN_RECORD);
        assertKept("the quarantined log has a corrupt batch");
    }

    /** After a quorum recovery, the metadata may have a different topic of the same name, and no recorded deletion. */
    @Test
    void theLogOfAnotherTopicWithTheSameNameAndRecordsStays() {
        fillAndReassign("delete", 1);
        absent.disk().overwrite("/data/orders-0/" + LogFileNames.PARTITION_METADATA,
                PartitionMetadata.encode(new Uuid(7, 7)));
        assertKept("topic id");
    }

    /** A cluster that runs with stale metadata can reuse offsets and leader epochs. */
    @Test
    void differentRecordsWithTheSameOffsetsAndEpochStay() {
        fillAndReassign("compact", 1);
        String path = LogFileNames.file("/data/orders-0", 0, LogFileNames.LOG);
        UnsafeBuffer segment = new UnsafeBuffer(absent.disk().content(path));
        segment.putByte(IN_RECORD + 5, (byte) 1);
        segment.putInt(RecordBatch.SIZE_UP_TO_MAGIC_BYTES, (int) new RecordBatch().wrap(segment, 0).computeCrc(),
                ByteOrder.BIG_ENDIAN);
        absent.disk().overwrite(path, segment.byteArray());
        assertKept("offset 0 of");
    }

    @Test
    void quarantinedFilesInsideARedundantLogStay() {
        fillAndReassign("delete", 1);
        String path = LogFileNames.file("/data/orders-0", 3, ".log" + LogFileNames.straySegment("truncated", 0, 1));
        absent.disk().touch(path);
        assertEquals(List.of(), returnAndWait());
        assertEquals(List.of(path.substring(path.lastIndexOf('/') + 1), LogFileNames.PARTITION_METADATA),
                absent.disk().names("/data/" + directories().get(0), false));
    }

    @Test
    void powerFailuresOnlyDelayTheDeletion() {
        fillAndReassign("delete", 1, 3);
        for (long delayMs = 1; delayMs < 3_000; delayMs *= 2) {
            absent.start();
            cluster.runFor(Duration.ofMillis(delayMs));
            absent.powerCut();
        }
        assertDeleted();
    }

    private void create(String cleanupPolicy) {
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2)
                .configs(Map.of("cleanup.policy", cleanupPolicy, "retention.ms", "-1", "min.insync.replicas", "1")));
    }

    private void fillAndReassign(String cleanupPolicy, Integer... replicas) {
        create(cleanupPolicy);
        write(0, 10);
        absent.stop();
        reassign(replicas);
    }

    private void loseRecordsInUncleanElection(String cleanupPolicy) {
        cluster.allowDataLoss();
        create(cleanupPolicy);
        write(0, 5);
        leader.stop();
        write(5, 10);
        absent.stop();
        leader.start().awaitServing();
        cluster.call(PlacementCalls.electUnclean(ORDERS));
        reassign(1, 3);
    }

    private void configure(String key, String value) {
        var result = cluster.call(ConfigCalls.alterTopic("orders", Map.of(key, value)));
        assertTrue(result.isOk(), result.message());
    }

    private void discardCorruptRecords() {
        absent.stop();
        leader.stop().run(new DiscardCorruptProgram(leader.nodeConfig(), "orders-0", true, line -> {}));
        leader.start().awaitServing();
    }

    private void reassign(Integer... replicas) {
        cluster.call(PlacementCalls.reassign(ORDERS, List.of(replicas)));
        cluster.runFor(Duration.ofSeconds(5));
    }

    /** Writes one batch per key. A segment has five batches. */
    private void write(int fromKey, int toKey) {
        for (int key = fromKey; key < toKey; key++) {
            BatchBuilder batch = new BatchBuilder(codecs).begin(0, Compression.NONE);
            batch.append(++timestampMs, BufferSlice.of(new byte[] {(byte) key}), BufferSlice.of(new byte[valueBytes]));
            assertEquals(ErrorCode.NONE, topic.produce(cluster.leaderOf("orders", 0).id(), batch.build()));
        }
    }

    private static ReplicaFiles filesOf(SimulatedNode node) {
        return new ReplicaFiles(node.disk(), "/data/orders-0");
    }

    private List<String> directories() {
        return absent.disk().names("/data", true).stream().filter(name -> name.contains("orders")).toList();
    }

    private List<BrokerStatusField.QuarantinedLogEntry> returnAndWait() {
        if (!absent.isRunning()) {
            absent.start();
        }
        cluster.runFor(Duration.ofSeconds(70));
        return cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(absent.address()))).value()
                .quarantinedLogs();
    }

    private void assertDeleted() {
        assertEquals(List.of(), returnAndWait());
        assertEquals(List.of(), directories());
    }

    private void assertKept(String reason) {
        var kept = returnAndWait();
        assertEquals(1, kept.size(), "kept logs");
        assertTrue(kept.get(0).reason().contains(reason), kept.get(0).reason());
        assertEquals(2, ReplicaLog.segments(absent.disk(), kept.get(0).path()).size());
    }
}
