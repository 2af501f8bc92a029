package example;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka clients with String keys and values, using the settings that the examples share. */
public final class Clients {

    private Clients() {
    }

    /**
     * Creates a consumer that is subscribed to a topic. The short session timeout lets the group replace the consumer
     * quickly after a crash.
     */
    public static KafkaConsumer<String, String> consumer(String servers, String topic, Map<String, ?> settings) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest",
                "isolation.level", "read_committed", "session.timeout.ms", 6_000, "heartbeat.interval.ms", 2_000));
        config.putAll(settings);
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Creates a share consumer that is subscribed to a topic. The caller must acknowledge each record. */
    public static KafkaShareConsumer<String, String> shareConsumer(String servers, String group, String topic) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", servers, "group.id", group, "share.acknowledgement.mode", "explicit");
        var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Creates a producer. With the default settings, the producer is idempotent and waits for all in-sync replicas. */
    public static KafkaProducer<String, String> producer(String servers, Map<String, ?> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", servers);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
