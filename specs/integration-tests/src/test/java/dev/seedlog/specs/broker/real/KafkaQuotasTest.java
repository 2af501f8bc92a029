package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's clients are throttled by quotas that Kafka's admin client sets. */
class KafkaQuotasTest extends RealSingleNodeTest {

    private static final long PATIENCE_SECONDS = 30;
    private static final int RECORD_BYTES = 10_000;
    private static final int RECORDS = 12;
    private static final ClientQuotaEntity SLOW = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow"));

    @Test
    @Tag("slow")
    void clientsAboveTheirQuotaAreThrottledAndLoseNothing() throws Exception {
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(SLOW, List.of(
                    new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0),
                    new ClientQuotaAlteration.Op("consumer_byte_rate", 10_000.0))))).all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertEquals(Map.of(SLOW, Map.of("producer_byte_rate", 10_000.0, "consumer_byte_rate", 10_000.0)),
                    admin.describeClientQuotas(ClientQuotaFilter.all()).entities()
                            .get(PATIENCE_SECONDS, TimeUnit.SECONDS));
        }
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings(), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("t", new byte[RECORD_BYTES])).get(PATIENCE_SECONDS,
                        TimeUnit.SECONDS);
            }
            assertTrue(metric(producer.metrics(), "produce-throttle-time-max") > 0);
        }
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition("t", 0)));
            consumer.seekToBeginning(consumer.assignment());
            int read = 0;
            while (read < RECORDS) {
                read += consumer.poll(Duration.ofSeconds(PATIENCE_SECONDS)).count();
            }
            assertTrue(metric(consumer.metrics(), "fetch-throttle-time-max") > 0);
        }
    }

    private Map<String, Object> settings() {
        return new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "slow",
                "linger.ms", "0"));
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.entrySet().stream().filter(each -> each.getKey().name().equals(name))
                .mapToDouble(each -> (Double) each.getValue().metricValue()).max().orElseThrow();
    }
}
