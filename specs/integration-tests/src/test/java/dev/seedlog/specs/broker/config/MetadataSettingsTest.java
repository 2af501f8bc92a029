package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.DescribeQuorumRequest;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effects of the settings for the metadata log and the checkpoints. */
class MetadataSettingsTest extends SingleNodeTest {

    private static final String METADATA = "__cluster_metadata";
    private static final String LOG = "/data/" + METADATA + "-0";
    private static final String RECOVERY_POINTS = "/data/recovery-point-offset-checkpoint";
    private static final String LOG_STARTS = "/data/log-start-offset-checkpoint";

    private int files(String ending) {
        return (int) node.disk().names(LOG, false).stream().filter(name -> name.endsWith(ending)).count();
    }

    private long committed() {
        return client.call(Api.DESCRIBE_QUORUM, 2, DescribeQuorumRequest.builder().topics(List.of(
                DescribeQuorumRequest.TopicData.builder().topicName(METADATA).partitions(List.of(
                        DescribeQuorumRequest.PartitionData.builder().partitionIndex(0).build())).build()))
                .build(),
                DescribeQuorumResponse::read).topics().get(0).partitions().get(0).highWatermark();
    }

    /** Writes about a megabyte of configurations that only plugins use. */
    private void writeMegabyte(char content) {
        List<IncrementalAlterConfigsRequest.AlterableConfig> configs = new ArrayList<>();
        for (int i = 0; i < 33; i++) {
            configs.add(IncrementalAlterConfigsRequest.AlterableConfig.builder().name("some.plugin." + i)
                    .value(String.valueOf(content).repeat(32_000)).build());
        }
        assertEquals(0, client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsRequest.builder()
                .resources(List.of(IncrementalAlterConfigsRequest.AlterConfigsResource.builder()
                        .resourceType(ConfigResource.BROKER).resourceName("").configs(configs).build()))
                .build(),
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
    }

    @Test
    void writesNoOpRecordsPeriodically() {
        restartWith("metadata.max.idle.interval.ms", "2000");
        cluster.runFor(Duration.ofSeconds(3));
        long before = committed();
        cluster.runFor(Duration.ofSeconds(20));
        assertEquals(10, committed() - before);
        restartWith("metadata.max.idle.interval.ms", "0");
        cluster.runFor(Duration.ofSeconds(3));
        before = committed();
        cluster.runFor(Duration.ofSeconds(20));
        assertEquals(before, committed());
    }

    @Test
    void appendsCommandsAfterTheLingerTime() {
        restartWith("controller.quorum.append.linger.ms", "3000");
        WireClient other = node.connect();
        client.send(Api.CREATE_TOPICS, 7, creation("first"));
        cluster.runFor(Duration.ofSeconds(2));
        other.send(Api.CREATE_TOPICS, 7, creation("second"));
        cluster.runFor(Duration.ofMillis(900));
        assertFalse(client.hasResponse() || other.hasResponse());
        cluster.runFor(Duration.ofMillis(300));
        assertTrue(client.hasResponse() && other.hasResponse(), "both are decided together");
        restartWith("controller.quorum.append.linger.ms", "0");
        client.send(Api.CREATE_TOPICS, 7, creation("third"));
        cluster.runFor(Duration.ofMillis(300));
        assertTrue(client.hasResponse());
    }

    @Test
    void clientRequestsDoNotPileUpDuringTheLingerTime() {
        restartWith("controller.quorum.append.linger.ms", "3000");
        List.of("a", "b", "c").forEach(name -> client.send(Api.CREATE_TOPICS, 7, creation(name)));
        cluster.runFor(Duration.ofMillis(300));
        assertTrue(client.hasResponse());
    }

    private static CreateTopicsRequest creation(String name) {
        return CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(CreateTopicsRequest.CreatableTopic
                .builder().name(name).numPartitions(1).replicationFactor((short) 1).build())).build();
    }

    @Test
    void writesSnapshotsAfterTheConfiguredBytes() {
        int before = files(".checkpoint");
        createTopic("many", 200);
        assertEquals(before, files(".checkpoint"));
        restartWith("metadata.log.max.record.bytes.between.snapshots", "1000");
        createTopic("more", 200);
        cluster.runFor(Duration.ofMillis(100));
        assertTrue(files(".checkpoint") > before);
    }

    @Test
    void writesSnapshotsAfterTheConfiguredTime() {
        int before = files(".checkpoint");
        cluster.runFor(Duration.ofSeconds(10));
        assertEquals(before, files(".checkpoint"));
        restartWith("metadata.log.max.snapshot.interval.ms", "5000");
        createTopic("t", 1);
        cluster.runFor(Duration.ofSeconds(6));
        assertTrue(files(".checkpoint") > before);
    }

    @Test
    void deletesSnapshotsAfterTheirRetention() {
        restartWith("metadata.log.max.snapshot.interval.ms", "1000", "metadata.max.retention.ms", "300000");
        cluster.runFor(Duration.ofSeconds(20));
        int kept = files(".checkpoint");
        restartWith("metadata.max.retention.ms", "3000");
        cluster.runFor(Duration.ofSeconds(20));
        assertTrue(files(".checkpoint") < kept, files(".checkpoint") + " of " + kept);
    }

    @Test
    void deletesSnapshotsAboveTheRetentionSize() {
        restartWith("metadata.log.max.snapshot.interval.ms", "1000");
        cluster.runFor(Duration.ofSeconds(20));
        int kept = files(".checkpoint");
        restartWith("metadata.max.retention.bytes", "1000");
        cluster.runFor(Duration.ofSeconds(20));
        assertTrue(files(".checkpoint") < kept, files(".checkpoint") + " of " + kept);
    }

    @Test
    void rollsTheMetadataLogByTime() {
        createTopic("t", 1);
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(1, files(".log"));
        restartWith("metadata.log.segment.ms", "2000");
        createTopic("u", 1);
        cluster.runFor(Duration.ofSeconds(5));
        createTopic("v", 1);
        assertTrue(files(".log") > 1);
    }

    @Test
    void rollsTheMetadataLogBySize() {
        restartWith("metadata.log.segment.bytes", "8388608");
        for (char content = 'a'; content < 'i'; content++) {
            assertEquals(1, files(".log"));
            writeMegabyte(content);
        }
        assertEquals(2, files(".log"));
    }

    @Test
    void writesRecoveryPointsPeriodically() {
        createTopic("t", 1, "flush.messages", "1");
        DataPath.produce(client, "t", 0, DataPath.batch(7));
        cluster.runFor(Duration.ofSeconds(10));
        assertFalse(text(RECOVERY_POINTS).contains("t 0 7"), text(RECOVERY_POINTS));
        restartWith("log.flush.offset.checkpoint.interval.ms", "3000");
        DataPath.produce(client, "t", 0, DataPath.batch(4));
        cluster.runFor(Duration.ofSeconds(4));
        assertTrue(text(RECOVERY_POINTS).contains("t 0 11"), text(RECOVERY_POINTS));
    }

    /** The log start offset is written when it advances. The periodic write restores it after a loss. */
    @Test
    void writesLogStartsPeriodically() {
        cluster.allowDeleteRecords("t");
        createTopic("t", 1);
        DataPath.produce(client, "t", 0, DataPath.bytes(Batches.at(DataPath.NOW).records(7, 1)));
        client.call(Api.DELETE_RECORDS, 2, DeleteRecordsRequest.builder().timeoutMs(1_000).topics(List.of(
                DeleteRecordsRequest.DeleteRecordsTopic.builder().name("t").partitions(List.of(
                        DeleteRecordsRequest.DeleteRecordsPartition.builder().partitionIndex(0).offset(3).build()))
                        .build()))
                .build(), DeleteRecordsResponse::read);
        restartWith("log.flush.start.offset.checkpoint.interval.ms", "3000");
        node.disk().lose(LOG_STARTS);
        cluster.runFor(Duration.ofSeconds(4));
        assertTrue(text(LOG_STARTS).contains("t 0 3"), text(LOG_STARTS));
    }

    private String text(String path) {
        return new String(node.disk().content(path), StandardCharsets.UTF_8);
    }
}
