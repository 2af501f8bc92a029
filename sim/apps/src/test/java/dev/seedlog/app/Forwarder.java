package dev.seedlog.app;

import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/** Small applications that copy the topic {@code in} to the topic {@code out}. */
final class Forwarder {

    static final String GROUP = "forwarder";
    static final Duration POLL = Duration.ofSeconds(1);
    static final Simulator SIMULATOR = Simulator.named("forwarder").topics("in", "out").seeds(1);
    /** The settings of a consumer for each group protocol. */
    static final Map<String, Object> CLASSIC = Map.of("session.timeout.ms", 6_000, "heartbeat.interval.ms", 2_000);
    static final Map<String, Object> CONSUMER = Map.of("group.protocol", "consumer");

    private Forwarder() {
    }

    static void feed(Simulation sim, int count, Duration duration) {
        sim.feed(count, duration, i -> new ProducerRecord<>("in", "key-" + i % 5, "value-" + i));
    }

    static KafkaConsumer<String, String> consumer(Simulation sim) {
        return consumer(sim, CLASSIC);
    }

    static KafkaConsumer<String, String> consumer(Simulation sim, Map<String, Object> protocol) {
        Map<String, Object> config = new HashMap<>(protocol);
        config.putAll(Map.of("bootstrap.servers", sim.bootstrapServers(), "group.id", GROUP,
                "auto.offset.reset", "earliest", "enable.auto.commit", false, "isolation.level", "read_committed"));
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("in"));
        return consumer;
    }

    static KafkaProducer<String, String> producer(Simulation sim, Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", sim.bootstrapServers());
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    static ProducerRecord<String, String> output(ConsumerRecord<String, String> input) {
        return new ProducerRecord<>("out", input.key(), input.value());
    }

    /** Commits after the output is acknowledged. */
    static void atLeastOnce(Simulation sim, Map<String, Object> producerSettings) throws Exception {
        atLeastOnce(sim, CLASSIC, producerSettings);
    }

    static void atLeastOnce(Simulation sim, Map<String, Object> protocol, Map<String, Object> producerSettings)
            throws Exception {
        try (var consumer = consumer(sim, protocol); var producer = producer(sim, producerSettings)) {
            while (true) {
                var records = consumer.poll(POLL);
                for (var record : records) {
                    producer.send(output(record)).get();
                    LoggerFactory.getLogger(Forwarder.class).info("forwarded {}", record.value());
                }
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }

    /** Commits first. */
    static void atMostOnce(Simulation sim) {
        try (var consumer = consumer(sim); var producer = producer(sim, Map.of())) {
            while (true) {
                var records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
                records.forEach(record -> producer.send(output(record)));
            }
        }
    }

    static void exactlyOnce(Simulation sim, Map<String, Object> protocol, String transactionalId) {
        try (var consumer = consumer(sim, protocol);
                var producer = producer(sim, Map.of("transactional.id", transactionalId))) {
            producer.initTransactions();
            while (true) {
                var records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    records.forEach(record -> producer.send(output(record)));
                    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                    records.partitions()
                            .forEach(each -> offsets.put(each, new OffsetAndMetadata(consumer.position(each))));
                    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        }
    }
}
