package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sectors of broker 1 cannot be read until they are written. The scrubber does not pass unless a test asks for it. */
class BadSectorsTest {

    private static final String SEGMENT = LogFileNames.file("/data/orders-0", 0, LogFileNames.LOG);
    private static final int LARGE_BATCH_BYTES = 400_000;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller").build();
    private final SimulatedNode broker = cluster.node(1);
    private final ReplicaFiles replica = new ReplicaFiles(broker.disk(), "/data/orders-0");
    private TopicClient topic;

    private void start() {
        cluster.start();
        topic = TopicClient.create(cluster,
                TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(1).config("retention.ms", "-1"));
        topic.produceAll(1, 20);
    }

    /** The value has only zeros, so a reader that took a bad sector for zeros would find a valid checksum. */
    private void writeLargeBatch() {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            BatchBuilder batch = new BatchBuilder(codecs).begin(0, Compression.NONE);
            batch.append(1_000, null, BufferSlice.of(new byte[LARGE_BATCH_BYTES]));
            assertEquals(ErrorCode.NONE, topic.produce(1, batch.build()));
        }
    }

    private void expectHealed() {
        cluster.awaitUntil("the replica is whole", replica::isWhole);
        cluster.runFor(Duration.ofSeconds(2));
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.node(2).stop();
        topic.awaitAllRead();
    }

    @Test
    void theScrubberFindsABadSector() {
        broker.config("seedlog.scrub.pause.ms", "1000");
        start();
        replica.breakSector(10);
        expectHealed();
    }

    @Test
    void aFailedTransferToAConsumerStartsTheRepair() {
        start();
        writeLargeBatch();
        broker.disk().media().breakSector(SEGMENT, LARGE_BATCH_BYTES / 2);
        for (int attempt = 0; attempt < 2; attempt++) {
            try (WireClient consumer = broker.connect()) {
                consumer.tryCall(Api.FETCH, 13, topic.fetchRequest(0, -1), FetchResponse::read);
            }
        }
        expectHealed();
    }

    /** No checkpoint knows these records, and broker 1 returns first. */
    @Test
    void recoveryDoesNotTakeABadSectorForATornWrite() {
        start();
        cluster.node(2).kill();
        broker.kill();
        broker.disk().media().breakSector(SEGMENT, broker.disk().size(SEGMENT) - 1);
        broker.restart();
        cluster.runFor(Duration.ofSeconds(15));
        cluster.node(2).restart();
        expectHealed();
    }

    @Test
    void aDiskThatKeepsFailingGoesOffline() {
        broker.config("seedlog.scrub.pause.ms", "1000");
        start();
        writeLargeBatch();
        for (int position = 0; position < LARGE_BATCH_BYTES; position += 1_024) {
            broker.disk().media().breakSector(SEGMENT, position);
        }
        assertTrue(broker.awaitExit().exitReason().contains("keeps failing"), broker.exitReason());
        broker.loseDisk();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOnlyReplicaKeepsItsUnreadableEnd(boolean hasRecoveryPointInSector) {
        start();
        cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(1)));
        cluster.runFor(Duration.ofSeconds(1));
        if (hasRecoveryPointInSector) {
            broker.restart();
            cluster.awaitUntil("a write is acknowledged", () -> topic.produce(1) == ErrorCode.NONE);
        }
        Runnable restore = broker.kill().disk().media().breakSector(SEGMENT, broker.disk().size(SEGMENT) - 1);
        broker.restart();
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, topic.produce(1));
        restore.run();
        broker.restart();
        topic.awaitAllRead();
    }
}
