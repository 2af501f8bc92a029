package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.Texts;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effects of broker settings for topics, fetches and periodic tasks. */
class BrokerSettingsTest extends SingleNodeTest {

    private static final short BY_DEFAULT = -1;

    private MetadataResponse.MetadataResponseTopic ask(String topic) {
        return client.call(Api.METADATA, 12, MetadataRequest.builder().allowAutoTopicCreation(true).topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(topic).build())).build(), MetadataResponse::read)
                .topics().get(0);
    }

    private CreateTopicsResponse.CreatableTopicResult createByDefault(String topic) {
        return client.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name(topic).numPartitions(BY_DEFAULT)
                        .replicationFactor(BY_DEFAULT).build()))
                .build(), CreateTopicsResponse::read).topics().get(0);
    }

    @Test
    void metadataRequestsCreateTopicsIfEnabled() {
        assertEquals(0, ask("made").errorCode());
        restartWith("auto.create.topics.enable", "false");
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(), ask("missing").errorCode());
    }

    @Test
    void topicsHaveTheDefaultNumberOfPartitions() {
        assertEquals(1, createByDefault("one").numPartitions());
        restartWith("num.partitions", "5");
        assertEquals(5, createByDefault("five").numPartitions());
    }

    @Test
    void topicsHaveTheDefaultReplicationFactor() {
        assertEquals(1, createByDefault("one").replicationFactor());
        restartWith("default.replication.factor", "2");
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR.code(), createByDefault("two").errorCode(),
                "there is one broker");
    }

    @Test
    void topicsCanBeDeletedIfEnabled() {
        createTopic("t", 1);
        createTopic("u", 1);
        assertEquals(0, delete("t"));
        restartWith("delete.topic.enable", "false");
        assertEquals(ErrorCode.TOPIC_DELETION_DISABLED.code(), delete("u"));
    }

    private int delete(String topic) {
        return client.call(Api.DELETE_TOPICS, 6, DeleteTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                DeleteTopicsRequest.DeleteTopicState.builder().name(topic).build())).build(),
                DeleteTopicsResponse::read).responses().get(0).errorCode();
    }

    @Test
    void limitsTheBytesOfAFetch() {
        createTopic("t", 1);
        for (int i = 0; i < 10; i++) {
            DataPath.produce(client, "t", 0, DataPath.batch(50));
        }
        assertEquals(10, DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)).size());
        restartWith("fetch.max.bytes", "1024");
        int batchBytes = DataPath.batch(50).length;
        assertEquals(1_024 / batchBytes, DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)).size());
    }

    @Test
    void checksRetentionPeriodically() {
        createTopic("t", 1, "retention.ms", "1000");
        DataPath.produce(client, "t", 0, DataPath.batch(3));
        cluster.runFor(Duration.ofSeconds(20));
        assertEquals(0, DataPath.listOffset(client, 7, "t", -2).offset());
        restartWith("log.retention.check.interval.ms", "5000");
        cluster.runFor(Duration.ofSeconds(6));
        assertEquals(3, DataPath.listOffset(client, 7, "t", -2).offset());
    }

    @Test
    void expiresProducersPeriodically() {
        restartWith("producer.id.expiration.ms", "1000", "producer.id.expiration.check.interval.ms", "10000",
                "log.retention.check.interval.ms", "500");
        createTopic("t", 1);
        byte[] batch = DataPath.bytes(Batches.at(DataPath.NOW).producer(7, 0, 0).records(1, 1));
        DataPath.produce(client, "t", 0, batch.clone());
        // The first check finds the producer idle, and the second removes it.
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(0, DataPath.produce(client, "t", 0, batch.clone()).baseOffset(), "a duplicate");
        cluster.runFor(Duration.ofSeconds(6));
        assertEquals(1, DataPath.produce(client, "t", 0, batch.clone()).baseOffset(), "of an unknown producer");
    }

    @Test
    void checkpointsHighWatermarksPeriodically() {
        restartWith("replica.high.watermark.checkpoint.interval.ms", "20000");
        createTopic("t", 1);
        DataPath.produce(client, "t", 0, DataPath.batch(3));
        cluster.runFor(Duration.ofSeconds(15));
        assertFalse(highWatermarks().contains("t 0 3"), highWatermarks());
        cluster.runFor(Duration.ofSeconds(6));
        assertTrue(highWatermarks().contains("t 0 3"), highWatermarks());
    }

    private String highWatermarks() {
        return new String(node.disk().content("/data/replication-offset-checkpoint"), StandardCharsets.UTF_8);
    }

    @Test
    void compactsLogsIfEnabled() {
        restartWith("log.cleaner.enable", "false", "log.cleaner.backoff.ms", "200");
        assertEquals(40, recordsLeft("off", 5_000));
        restartWith("log.cleaner.enable", "true");
        assertTrue(recordsLeft("on", 5_000) < 10);
    }

    @Test
    void theCleanerPausesForTheBackoff() {
        restartWith("log.cleaner.backoff.ms", "20000");
        assertEquals(40, recordsLeft("slow", 5_000));
        restartWith("log.cleaner.backoff.ms", "200");
        assertTrue(recordsLeft("quick", 5_000) < 10);
    }

    @Test
    void limitsTheBytesOfTheCleaner() {
        restartWith("log.cleaner.backoff.ms", "200", "log.cleaner.io.max.bytes.per.second", "50");
        assertEquals(40, recordsLeft("slow", 5_000));
        restartWith("log.cleaner.io.max.bytes.per.second", "1000000");
        assertTrue(recordsLeft("quick", 5_000) < 10);
    }

    @Test
    void limitsTheMemoryOfTheCleaner() {
        // A key takes 24 bytes, and all keys of a batch must fit together.
        restartWith("log.cleaner.backoff.ms", "200", "log.cleaner.dedupe.buffer.size", "480");
        assertEquals(180, keysLeft("small"));
        restartWith("log.cleaner.dedupe.buffer.size", "2400", "log.cleaner.io.buffer.load.factor", "0.1");
        assertEquals(180, keysLeft("empty"));
        restartWith("log.cleaner.io.buffer.load.factor", "0.9");
        assertTrue(keysLeft("enough") <= 60);
    }

    /** The number of remaining records after a while, of 180 in batches with the same 30 keys. */
    private int keysLeft(String topic) {
        String[] keys = new String[30];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = "key " + i;
        }
        createTopic(topic, 1, "cleanup.policy", "compact", "internal.segment.bytes", "1000");
        for (int i = 0; i < 6; i++) {
            assertEquals(0, DataPath.produce(client, topic, 0, Texts.ofKeys(DataPath.NOW, keys)).errorCode());
        }
        cluster.runFor(Duration.ofSeconds(5));
        return Texts.count(client, topic);
    }

    /** The number of remaining records after a while, of 40 with 4 keys. */
    private int recordsLeft(String topic, long afterMs) {
        createTopic(topic, 1, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01",
                "internal.segment.bytes", "200");
        for (int i = 0; i < 40; i++) {
            assertEquals(0, DataPath.produce(client, topic, 0, Texts.keyed(DataPath.NOW, "key " + i % 4, "v" + i))
                    .errorCode());
        }
        cluster.runFor(Duration.ofMillis(afterMs));
        return Texts.count(client, topic);
    }
}
