package dev.seedlog.specs.release;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka's clients for one listener. The caller closes them. */
record KafkaClients(String bootstrapServers) {

    static final Duration POLL = Duration.ofMillis(20);

    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    Admin admin() {
        return Admin.create(properties(Map.of()));
    }

    /** An admin client that authenticates with SCRAM, as a user or with a delegation token. */
    Admin admin(String name, String password, boolean isToken) {
        return Admin.create(properties(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256",
                "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                        + name + "\" password=\"" + password + "\" tokenauth=\"" + isToken + "\";")));
    }

    KafkaProducer<String, String> producer(Map<String, String> settings) {
        return new KafkaProducer<>(properties(settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, String> settings) {
        Map<String, Object> properties = properties(settings);
        properties.putAll(Map.of("enable.auto.commit", "false", "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
    }

    KafkaShareConsumer<String, String> shareConsumer(String group) {
        return new KafkaShareConsumer<>(properties(Map.of("group.id", group, "share.acknowledgement.mode", "explicit")),
                new StringDeserializer(), new StringDeserializer());
    }

    /** Reads all records that the isolation level shows. Each partition's records are in order. */
    List<ConsumerRecord<String, String>> readAll(List<TopicPartition> partitions, String isolationLevel) {
        try (var consumer = consumer(Map.of("isolation.level", isolationLevel, "fetch.max.wait.ms", "10"))) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            long deadlineNanos = System.nanoTime() + READ_TIMEOUT.toNanos();
            for (TopicPartition partition : partitions) {
                while (consumer.position(partition) < ends.get(partition)) {
                    if (System.nanoTime() > deadlineNanos) {
                        throw new AssertionError(partition + " is unreadable at " + consumer.position(partition));
                    }
                    consumer.poll(POLL).forEach(records::add);
                }
            }
            return records;
        }
    }

    private Map<String, Object> properties(Map<String, String> settings) {
        Map<String, Object> properties = new HashMap<>(settings);
        properties.put("bootstrap.servers", bootstrapServers);
        properties.put("retry.backoff.ms", "10");
        return properties;
    }
}
