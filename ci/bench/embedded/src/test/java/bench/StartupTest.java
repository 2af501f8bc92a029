package bench;

import dev.seedlog.testkit.SeedlogCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints the times of embedded clusters in a warm JVM. Each kit has its defaults, and each node both roles. */
class StartupTest {

    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 7;

    /** A cluster whose brokers are ready. */
    private record Started(String bootstrapServers, AutoCloseable cluster) {
    }

    @ParameterizedTest
    @CsvSource({"Seedlog, 1", "Seedlog, 3", "Kafka, 1", "Kafka, 3"})
    void measure(String kit, int brokers) throws Exception {
        List<Long> readyNanos = new ArrayList<>();
        List<Long> writtenNanos = new ArrayList<>();
        List<Long> closedNanos = new ArrayList<>();
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
            long startNanos = System.nanoTime();
            Started started = kit.equals("Kafka") ? startKafka(brokers) : startSeedlog(brokers);
            try (AutoCloseable cluster = started.cluster()) {
                readyNanos.add(System.nanoTime() - startNanos);
                writeToNewTopic(started.bootstrapServers(), brokers);
                writtenNanos.add(System.nanoTime() - startNanos);
            }
            closedNanos.add(System.nanoTime() - startNanos);
        }
        System.out.printf("%-7s brokers=%d: ready after %s, first record after %s, closed after %s%n", kit, brokers,
                medianAndRange(readyNanos), medianAndRange(writtenNanos), medianAndRange(closedNanos));
    }

    private static Started startSeedlog(int brokers) {
        SeedlogCluster cluster = SeedlogCluster.real().brokers(brokers).start();
        return new Started(cluster.bootstrapServers(), cluster);
    }

    private static Started startKafka(int brokers) throws Exception {
        KafkaClusterTestKit cluster = new KafkaClusterTestKit.Builder(new TestKitNodes.Builder()
                .setCombined(true).setNumBrokerNodes(brokers).setNumControllerNodes(brokers).build()).build();
        cluster.format();
        cluster.startup();
        cluster.waitForReadyBrokers();
        return new Started(cluster.bootstrapServers(), cluster);
    }

    private static void writeToNewTopic(String bootstrapServers, int replicas) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrapServers);
        try (var admin = Admin.create(config);
                var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) replicas))).all().get();
            producer.send(new ProducerRecord<>("orders", "a book")).get();
        }
    }

    private static String medianAndRange(List<Long> nanos) {
        List<Long> ms = nanos.stream().skip(WARM_UP_ROUNDS).map(TimeUnit.NANOSECONDS::toMillis).sorted().toList();
        return "%d ms (%d-%d)".formatted(ms.get(ROUNDS / 2), ms.get(0), ms.get(ROUNDS - 1));
    }
}
