package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's share consumer and admin client with a real node that has four shards, and default settings otherwise. */
@Timeout(60)
@Tag("slow")
class KafkaShareConsumerTest {

    private static final String GROUP = "workers";
    private static final int PARTITIONS = 6;

    private final ClusterDriver cluster = ClusterDriver.real().brokers(1).shards(4).topic("jobs", PARTITIONS, 1)
            .config("errors.deadletterqueue.auto.create.topics.enable", "true").start();
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));

    @AfterEach
    void close() {
        admin.close();
        cluster.close();
    }

    @Test
    void eachRecordIsAcceptedOnceAndAResetDeliversAllAgain() throws Exception {
        configure(Map.of("share.auto.offset.reset", "earliest"));
        produce(3_000);
        assertEquals(3_000, consume(3_000, (consumer, record) -> consumer.acknowledge(record)).size());
        assertEquals(0, lag());

        Map<TopicPartition, Long> starts = new TreeMap<>(Comparator.comparing(TopicPartition::partition));
        IntStream.range(0, PARTITIONS).forEach(partition -> starts.put(new TopicPartition("jobs", partition), 400L));
        admin.alterShareGroupOffsets(GROUP, starts).all().get();
        assertEquals(600, lag());
        assertEquals(600, consume(600, (consumer, record) -> consumer.acknowledge(record)).size());

        admin.deleteShareGroups(List.of(GROUP)).all().get();
        assertEquals(List.of(), List.copyOf(admin.listGroups().all().get()));
    }

    @Test
    void rejectedAndPoisonRecordsGoToTheDeadLetterTopic() throws Exception {
        configure(Map.of("share.auto.offset.reset", "earliest", "errors.deadletterqueue.topic.name", "dlq.jobs",
                "errors.deadletterqueue.copy.record.enable", "true"));
        produce(60);
        Map<String, Integer> deliveries = consume(60 + 4, (consumer, record) -> consumer.acknowledge(record,
                record.value().equals("7") ? AcknowledgeType.REJECT
                        : record.value().equals("9") ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT));
        assertEquals(5, deliveries.get("9"));

        Map<String, String> letters = new TreeMap<>();
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(),
                "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("dlq.jobs", 0)));
            while (letters.size() < 2) {
                consumer.poll(Duration.ofMillis(100)).forEach(letter -> letters.put(letter.value(), new String(
                        letter.headers().lastHeader("__dlq.errors.message").value(), StandardCharsets.UTF_8)));
            }
        }
        assertEquals(Map.of("7", "Offset rejected by client.", "9", "Offset delivery count exceeded the threshold."),
                letters);
    }

    private void configure(Map<String, String> settings) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP),
                settings.entrySet().stream().map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(),
                        each.getValue()), AlterConfigOp.OpType.SET)).toList()))
                .all().get();
    }

    private void produce(int count) {
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>("jobs", i % PARTITIONS, null, String.valueOf(i)));
            }
        }
    }

    /** Returns the number of deliveries of each value. */
    private Map<String, Integer> consume(int count,
            BiConsumer<KafkaShareConsumer<String, String>, ConsumerRecord<String, String>> acknowledge) {
        Map<String, Integer> deliveries = new TreeMap<>();
        try (var consumer = new KafkaShareConsumer<>(Map.<String, Object>of("bootstrap.servers",
                cluster.bootstrapServers(), "group.id", GROUP, "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            for (int received = 0; received < count;) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    assertEquals(deliveries.merge(record.value(), 1, Integer::sum),
                            record.deliveryCount().orElseThrow().intValue());
                    acknowledge.accept(consumer, record);
                    received++;
                }
            }
            consumer.commitSync().values().forEach(error -> assertEquals(Optional.empty(), error));
        }
        return deliveries;
    }

    private long lag() throws Exception {
        return admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(GROUP).get().values().stream().mapToLong(each -> each.lag().orElseThrow())
                .sum();
    }
}
