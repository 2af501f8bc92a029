package example.clientbugs;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * With {@code group.protocol=consumer}, auto-commit can include the records that {@code poll} is about to return. A
 * crash then loses those records, even though the application processes every record before it polls again.
 */
class EarlyAutoCommitTest {

    private final Set<String> shipped = new TreeSet<>();

    @SimulatedTest(seeds = 5, topics = "orders", brokers = 1, partitions = 1)
    void bug(Simulation sim) {
        everyOrderIsShipped(sim, "consumer", true);
    }

    @SimulatedTest(seeds = 5, topics = "orders", brokers = 1, partitions = 1)
    void workaroundWithManualCommits(Simulation sim) {
        everyOrderIsShipped(sim, "consumer", false);
    }

    @SimulatedTest(seeds = 5, topics = "orders", brokers = 1, partitions = 1)
    void workaroundWithClassicProtocol(Simulation sim) {
        everyOrderIsShipped(sim, "classic", true);
    }

    private void everyOrderIsShipped(Simulation sim, String protocol, boolean isAutoCommit) {
        sim.feed(100, ofSeconds(1), i -> new ProducerRecord<>("orders", "order-" + i));
        sim.runFor(ofSeconds(2));

        sim.process("shop", () -> ship(sim.bootstrapServers(), protocol, isAutoCommit)).crashAt(Moment.AFTER_COMMIT);
        sim.awaitConsumed("shipping", "orders");
        sim.runFor(ofSeconds(5));

        assertThat(shipped.size()).as("shipped orders").isEqualTo(100);
    }

    private void ship(String servers, String protocol, boolean isAutoCommit) throws InterruptedException {
        var config = Map.<String, Object>of("bootstrap.servers", servers, "group.id", "shipping",
                "group.protocol", protocol, "enable.auto.commit", isAutoCommit,
                "auto.offset.reset", "earliest", "max.poll.records", 10);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                for (var order : consumer.poll(ofSeconds(1))) {
                    Thread.sleep(100);
                    shipped.add(order.value());
                }
                if (!isAutoCommit) {
                    consumer.commitSync();
                }
            }
        }
    }
}
