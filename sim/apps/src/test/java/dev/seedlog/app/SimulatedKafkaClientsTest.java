package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.testkit.Cluster;
import dev.seedlog.testkit.SeedlogCluster;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The less usual parts of Kafka's clients work in a simulation, and real clusters work beside it. */
class SimulatedKafkaClientsTest {

    /** The codecs unpack native libraries, and the record is larger than the network's window. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aLargeRecordArrives(String compression) {
        String value = "x".repeat(500_000);
        SMALL.topics("in").run(sim -> {
            Forwarder.producer(sim, Map.of("compression.type", compression)).send(new ProducerRecord<>("in", value))
                    .get();

            assertEquals(value, sim.records("in").get(0).value());
            assertEquals(value, Forwarder.consumer(sim).poll(Duration.ofMinutes(1)).iterator().next().value());
        });
    }

    /** Kafka sizes batches by a static estimate of the ratio, which the first run must not leave to the second. */
    @Test
    void aCompressingProducerRepeats() {
        SMALL.topics("compressed").run(sim -> {
            var producer = Forwarder.producer(sim, Map.of("compression.type", "gzip"));
            for (int i = 0; i < 500; i++) {
                producer.send(new ProducerRecord<>("compressed", "key", "x".repeat(1_000)));
            }
            producer.flush();
        });
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void anAdminCreatesATopic(Simulation sim) throws Exception {
        createTopic(sim);
    }

    @Test
    void aRealClusterWorksWithTheAgent() throws Exception {
        try (var cluster = SeedlogCluster.real().start()) {
            createTopic(cluster);
        }
    }

    private static void createTopic(Cluster cluster) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            var created = admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1)));
            assertEquals(3, created.numPartitions("orders").get());
        }
    }
}
