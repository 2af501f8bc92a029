package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node creates and deletes the logs of a large topic gradually, one log per event loop iteration. */
class LargeTopicTest {
    private static final int PARTITIONS = 150;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(1)
            .config("seedlog.event.loop.max.work", "100000").config("log.segment.delete.delay.ms", "100").start();
    private final SimulatedNode node = cluster.node(1);

    @BeforeEach
    void slowDown() {
        cluster.world().faults().force("turn.slow", 1_000);
    }

    @Test
    void theLastPartitionAcceptsRecordsBeforeTheOthersExist() {
        create();

        assertEquals(0, produceToLast());
        assertTrue(logs() < PARTITIONS / 2, "logs: " + logs());
        awaitLogs(PARTITIONS);
    }

    /** After a rejected first batch, the log would accept the second one of its producer, and never the retry. */
    @Test
    void noFirstBatchIsRejectedBecauseItsLogIsMissing() {
        create();
        var batch = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(BufferSlice.of(DataPath.batch(1))));
        var topic = ProduceRequest.TopicProduceData.builder().name("large")
                .partitionData(List.of(batch.index(PARTITIONS - 1).build(), batch.index(PARTITIONS - 2).build()));

        ProduceResponse response = node.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder()
                .acks(DataPath.ALL).timeoutMs(30_000).topicData(List.of(topic.build())).build(), ProduceResponse::read);

        response.responses().get(0).partitionResponses().forEach(each -> assertEquals(0, each.errorCode()));
    }

    @Test
    void aNewTopicOfTheSameNameOvertakesNoDeletion() {
        fillAndDelete();
        create();

        assertEquals(0, produceToLast());
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(1, produceToLast());
        assertEquals(PARTITIONS, directories().size());
    }

    @Test
    void aDeletionSurvivesAKill() {
        fillAndDelete();

        node.kill().start();

        cluster.awaitUntil("no directory is left", () -> directories().isEmpty());
    }

    @Test
    void aCreationSurvivesAKill() {
        create();

        node.kill().start();

        awaitLogs(PARTITIONS);
    }

    private void create() {
        assertTrue(cluster.call(TopicCalls.create("large", PARTITIONS, (short) 1, Map.of())).isOk());
    }

    private void fillAndDelete() {
        create();
        awaitLogs(PARTITIONS);
        produceToLast();
        assertTrue(cluster.call(TopicCalls.delete("large")).isOk());
        assertTrue(logs() > PARTITIONS / 2, "logs: " + logs());
    }

    private long produceToLast() {
        return DataPath.produce(node.connect(), "large", PARTITIONS - 1, DataPath.batch(1)).baseOffset();
    }

    private void awaitLogs(int count) {
        cluster.awaitUntil("all logs exist", () -> logs() == count);
    }

    private long logs() {
        return directories().stream().filter(name -> LogFileNames.partitionOf(name) != null).count();
    }

    private List<String> directories() {
        return node.disk().names("/data", true).stream().filter(name -> name.startsWith("large-")).toList();
    }
}
