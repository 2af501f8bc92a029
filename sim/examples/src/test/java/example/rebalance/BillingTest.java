package example.rebalance;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/**
 * A consumer that has lost its partition in a rebalance writes an invoice that the partition's new owner has also
 * written.
 */
class BillingTest {

    private final FakeInvoices invoices = new FakeInvoices();

    @SimulatedTest(seeds = 10, topics = "orders")
    void fixed(Simulation sim) {
        everyOrderIsBilledOnce(sim, () -> Billing.run(sim.bootstrapServers(), invoices));
    }

    @Tag("faulty")
    @SimulatedTest(topics = "orders")
    void faulty(Simulation sim) {
        everyOrderIsBilledOnce(sim, () -> FaultyBilling.run(sim.bootstrapServers(), invoices));
    }

    private void everyOrderIsBilledOnce(Simulation sim, SimulatedProcess.Main main) {
        var first = sim.process("billing-1", main);
        var second = sim.process("billing-2", main);
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("orders", "customer-" + i, "order-" + i));

        sim.injectFaults(ofSeconds(10), first, second);
        sim.awaitConsumed("billing", "orders");

        assertThat(invoices.orders()).doesNotHaveDuplicates().hasSize(30);
    }
}
