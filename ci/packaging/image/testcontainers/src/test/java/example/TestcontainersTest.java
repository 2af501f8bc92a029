package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Both containers for Kafka start the image unchanged, and a group reads what a transaction has written. */
class TestcontainersTest {

    private static final DockerImageName IMAGE = DockerImageName.parse(System.getProperty("image"));

    @Test
    void kafkaContainer() {
        try (var kafka = new KafkaContainer(IMAGE.asCompatibleSubstituteFor("apache/kafka"))) {
            kafka.start();
            writeAndRead(kafka.getBootstrapServers());
        }
    }

    @Test
    void confluentKafkaContainer() {
        try (var kafka = new ConfluentKafkaContainer(IMAGE.asCompatibleSubstituteFor("confluentinc/cp-kafka"))) {
            kafka.start();
            writeAndRead(kafka.getBootstrapServers());
        }
    }

    private static void writeAndRead(String servers) {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", servers, "transactional.id", "shop"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "hello"));
            producer.commitTransaction();
        }
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", servers, "group.id", "billing",
                "auto.offset.reset", "earliest", "isolation.level", "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertEquals("hello", consumer.poll(Duration.ofMinutes(1)).iterator().next().value());
            consumer.commitSync();
        }
    }
}
