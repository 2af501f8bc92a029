package example.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/** The examples quoted in the README and the testing guide. */
class ShippingTest {

    @Tag("faulty")
    @SimulatedTest(seeds = 100, topics = "orders")
    void everyOrderIsShippedOnce(Simulation sim) {
        var shipped = new ArrayList<String>();
        var service = sim.process("service", () -> Shipping.run(sim.bootstrapServers(), shipped::add));
        sim.feed(30, Duration.ofSeconds(15), i -> new ProducerRecord<>("orders", "order-" + i));
        sim.injectFaults(Duration.ofSeconds(15), service);
        sim.awaitConsumed("shipping", "orders");
        assertThat(shipped).doesNotHaveDuplicates().hasSize(30);
    }

    @SimulatedTest(seeds = 1, brokers = 1, topics = "orders")
    void aCrashBeforeTheCommitRepeatsTheOrder(Simulation sim) {
        var shipped = new ArrayList<String>();
        var service = sim.process("service", () -> Shipping.run(sim.bootstrapServers(), shipped::add));
        service.crashAt(Moment.BEFORE_COMMIT);
        sim.feed(1, Duration.ofSeconds(1), i -> new ProducerRecord<>("orders", "a book"));
        sim.awaitConsumed("shipping", "orders");
        assertThat(shipped).containsExactly("a book", "a book");
    }
}
