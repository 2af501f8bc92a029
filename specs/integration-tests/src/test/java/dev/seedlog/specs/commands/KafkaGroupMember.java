package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's consumer as the only member of the group billing. It has committed offset 1 of orders-0. */
final class KafkaGroupMember implements AutoCloseable {

    private static final long MAX_JOIN_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final KafkaConsumer<String, String> consumer;

    /** Joins with this value of {@code group.protocol}. */
    KafkaGroupMember(String servers, String protocol) {
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", servers, "group.id", "billing", "client.id", "app",
                "group.protocol", protocol, "enable.auto.commit", "false"), new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        for (long startNanos = System.nanoTime(); consumer.assignment().isEmpty();) {
            assertTrue(System.nanoTime() - startNanos < MAX_JOIN_NANOS, "the consumer gets partitions");
            consumer.poll(Duration.ofMillis(20));
        }
        consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
    }

    /** Appends three records to orders-0, with the timestamps 1000, 2000 and 3000. The topic must keep them. */
    static void produce(String servers) {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", servers), new StringSerializer(),
                new StringSerializer())) {
            for (long timestampMs = 1_000; timestampMs <= 3_000; timestampMs += 1_000) {
                producer.send(new ProducerRecord<>("orders", 0, timestampMs, null, "x"));
            }
        }
    }

    String memberId() {
        return consumer.groupMetadata().memberId();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
