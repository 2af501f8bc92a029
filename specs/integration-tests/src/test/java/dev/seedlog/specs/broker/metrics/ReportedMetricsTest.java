package dev.seedlog.specs.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.monitor.MetricsMBeanServerBuilder;
import dev.seedlog.monitor.ProcessMetrics;
import dev.seedlog.specs.broker.real.RealSingleNodeTest;
import dev.seedlog.specs.rules.ListedMetric;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real node reports its metrics by JMX and to Prometheus while Kafka's clients use it. */
class ReportedMetricsTest extends RealSingleNodeTest {

    private static final long PATIENCE_SECONDS = 60;
    private static final Pattern NOT_EXPORTED = Pattern.compile(
            "_(sum|info)\\[|_time_ms_p\\d+\\[|_memorypool\\w*depleted|^kafka_server_forwardingmanager_");

    private MetricReport report;
    private MBeanServer beans;

    @BeforeEach
    void report() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id",
                "someone", "group.id", "readers", "auto.offset.reset", "earliest");
        try (Admin admin = Admin.create(settings)) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "someone")), List.of(
                            // The quota is so low that the client is still throttled when the metrics are read.
                            new ClientQuotaAlteration.Op("producer_byte_rate", 1.0),
                            new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001),
                            new ClientQuotaAlteration.Op("consumer_byte_rate", 1e9),
                            new ClientQuotaAlteration.Op("request_percentage", 1e6)))))
                    .all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("t", 0), 0L)).all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "value")).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            // A graceful close can wait two minutes for a request on the throttled connection.
            producer.close(Duration.ZERO);
        }
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                KafkaShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "workers"),
                        new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("t"));
            while (worker.poll(Duration.ofSeconds(1)).isEmpty()) {
                assertTrue(node.isRunning());
            }
            consumer.subscribe(List.of("t"));
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
                assertTrue(node.isRunning());
            }
            consumer.commitSync();
            report = node.metricReport();
        }
        ProcessMetrics.addTo(report, "1.0", "0123abc");
        beans = ReportedNode.beans(report);
    }

    @AfterEach
    void forget() {
        MetricsMBeanServerBuilder.show(null);
    }

    private Set<ObjectName> names() throws Exception {
        Set<ObjectName> names = new TreeSet<>(beans.queryNames(new ObjectName("kafka*:*"), null));
        assertTrue(names.size() > 100, names::toString);
        return names;
    }

    @Test
    void eachMetricOfARunningNodeIsListed() throws Exception {
        List<ListedMetric> rows = ListedMetric.all();
        List<String> problems = new ArrayList<>();
        Set<String> reported = new TreeSet<>();
        for (ObjectName bean : names()) {
            List<ListedMetric> own = ListedMetric.of(bean, rows).stream().filter(ListedMetric::isTested).toList();
            for (MBeanAttributeInfo attribute : beans.getMBeanInfo(bean).getAttributes()) {
                String name = attribute.getName();
                if (own.stream().noneMatch(row -> row.attributes().contains(name))) {
                    problems.add(name + " of " + bean + " is not listed");
                }
                own.forEach(row -> reported.add(row.name() + " " + name));
            }
        }
        rows.stream().filter(ListedMetric::isServed).forEach(row -> row.attributes().stream()
                .filter(name -> !reported.contains(row.name() + " " + name))
                .forEach(name -> problems.add(name + " of " + row.name() + " is not reported")));
        assertEquals(List.of(), problems);
    }

    /** The JMX exporter creates the same series from the beans. */
    @Test
    void prometheusGetsTheNamesOfTheJmxExporter() throws Exception {
        Map<String, Double> exported = new TreeMap<>();
        for (ObjectName bean : names()) {
            for (MBeanAttributeInfo attribute : beans.getMBeanInfo(bean).getAttributes()) {
                String series = ExporterNames.of(bean, attribute.getName());
                if (series != null && beans.getAttribute(bean, attribute.getName()) instanceof Number value) {
                    exported.put(series, value.doubleValue());
                }
            }
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusText.write(report, out);
        Map<String, Double> scraped = new TreeMap<>();
        out.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                .forEach(line -> ExporterNames.addLine(line, scraped));
        // The exporter's example has neither sums nor texts, and no attributes with digits or upper-case letters.
        assertEquals(1, scraped.get("kafka_server_raft_metrics_current_state_info[state=leader]"));
        scraped.keySet().removeIf(series -> !series.contains("lag_sum") && NOT_EXPORTED.matcher(series).find());
        assertEquals(exported, scraped);
    }
}
