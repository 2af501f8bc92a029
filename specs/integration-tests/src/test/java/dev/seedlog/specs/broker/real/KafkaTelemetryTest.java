package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metric.MetricReport;
import dev.seedlog.monitor.MonitorServer;
import dev.seedlog.monitor.MonitoredNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Kafka's own producer pushes its metrics to a node, which exports them to Prometheus. */
class KafkaTelemetryTest extends RealSingleNodeTest {

    private static final ConfigResource SUBSCRIPTION = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");

    private MonitoredNode monitored() {
        return new MonitoredNode() {
            @Override
            public MetricReport report(long timeoutMs) {
                return node.metricReport();
            }

            @Override
            public Optional<String> whyNotReady(long timeoutMs) {
                return Optional.empty();
            }

            @Override
            public boolean isAlive(long longestTurnMs) {
                return true;
            }
        };
    }

    private static List<String> scrape(MonitorServer server) {
        try (InputStream in = URI.create("http://127.0.0.1:" + server.port() + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void subscribeToAll() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.incrementalAlterConfigs(Map.of(SUBSCRIPTION, List.of(
                    new AlterConfigOp(new ConfigEntry("metrics", "*"), AlterConfigOp.OpType.SET),
                    new AlterConfigOp(new ConfigEntry("interval.ms", "200"), AlterConfigOp.OpType.SET),
                    new AlterConfigOp(new ConfigEntry("match", "client_software_name=apache-kafka-java"),
                            AlterConfigOp.OpType.SET))))
                    .all().get(30, TimeUnit.SECONDS);
            assertEquals(List.of(SUBSCRIPTION), List.copyOf(admin.listConfigResources(
                    Set.of(ConfigResource.Type.CLIENT_METRICS),
                    new org.apache.kafka.clients.admin.ListConfigResourcesOptions()).all().get(30, TimeUnit.SECONDS)));
        }
    }

    @Test
    void theMetricsOfAProducerAreShown() throws Exception {
        cluster.createTopic("orders", 1, 1);
        subscribeToAll();
        try (MonitorServer server = MonitorServer.start("127.0.0.1", 0, monitored());
                KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers",
                        cluster.bootstrapServers(), "client.id", "app"), new StringSerializer(),
                        new StringSerializer())) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("orders", "value")).get(30, TimeUnit.SECONDS);
            }
            String id = producer.clientInstanceId(Duration.ofSeconds(30)).toString();
            String labels = "{client_id=\"app\",client_instance_id=\"" + id + "\",client_software_name=\""
                    + "apache-kafka-java\"";
            cluster.awaitUntil("the records are counted",
                    () -> scrape(server).stream()
                            .anyMatch(line -> line.startsWith("org_apache_kafka_producer_record_send_total" + labels)
                                    && line.endsWith(" 3.0")));
            assertTrue(scrape(server).contains("# TYPE org_apache_kafka_producer_record_send_total counter"));
        }
    }
}
