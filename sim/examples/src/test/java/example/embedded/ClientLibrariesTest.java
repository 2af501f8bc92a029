package example.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.EmbeddedSeedlog;
import dev.seedlog.testkit.SeedlogCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The embedded brokers use the application's logging provider and the compression codecs that come with kafka-clients.
 */
@EmbeddedSeedlog(partitions = 1)
@Timeout(30)
class ClientLibrariesTest {

    @ParameterizedTest
    @ValueSource(strings = {"net/jpountz/lz4/LZ4Factory.class",
        "META-INF/services/org.slf4j.spi.SLF4JServiceProvider"})
    void theTestKitBringsNoSecondCopy(String resource) {
        assertThat(getClass().getClassLoader().resources(resource)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"lz4, zstd", "zstd, snappy", "snappy, lz4"})
    void aBrokerRecompresses(String from, String to, SeedlogCluster cluster) throws Exception {
        cluster.createTopic(to, 1, Map.of("compression.type", to));
        String value = new Random(1).longs(20_000).boxed().toList().toString();
        var config = cluster.clientConfig();
        config.putAll(Map.of("compression.type", from, "group.id", to, "auto.offset.reset", "earliest"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(to, value)).get();
            consumer.subscribe(List.of(to));
            assertThat(consumer.poll(Duration.ofMinutes(1))).extracting(ConsumerRecord::value).containsExactly(value);
        }
    }
}
