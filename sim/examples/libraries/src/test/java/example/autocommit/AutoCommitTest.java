package example.autocommit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * With auto-commit, kafka-clients 3.2.1 returns more records after its last commit before a rebalance. Those records
 * are therefore redelivered even after a clean restart (KAFKA-14196). Release 3.2.3 has the fix.
 */
class AutoCommitTest {

    private final List<String> shipped = new ArrayList<>();

    private void shipUntilSigterm(String servers) throws InterruptedException {
        var stopping = new AtomicBoolean();
        var closed = new CompletableFuture<Void>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.set(true);
            closed.join();
        }));
        var config = Orders.consumerConfig(servers);
        config.putAll(Map.of("enable.auto.commit", true, "max.poll.records", 2));
        try (var consumer = new KafkaConsumer<String, String>(config)) {
            consumer.subscribe(List.of("orders"));
            while (!stopping.get()) {
                for (var order : consumer.poll(ofMillis(100))) {
                    Thread.sleep(150);
                    shipped.add(order.value());
                }
            }
        } finally {
            closed.complete(null);
        }
    }

    @SimulatedTest(seeds = 10, topics = "orders")
    void aRollingRestartRepeatsNoOrder(Simulation sim) {
        var first = sim.process("shipping-1", () -> shipUntilSigterm(sim.bootstrapServers()));
        var second = sim.process("shipping-2", () -> shipUntilSigterm(sim.bootstrapServers()));
        sim.feed(100, ofSeconds(10), i -> new ProducerRecord<>("orders", "order-" + i));

        for (var instance : List.of(first, second)) {
            sim.runFor(ofSeconds(2));
            instance.stop();
            sim.runFor(ofSeconds(2));
            instance.start();
        }
        sim.awaitConsumed("shipping", "orders");

        assertThat(shipped).doesNotHaveDuplicates().hasSize(100);
    }
}
