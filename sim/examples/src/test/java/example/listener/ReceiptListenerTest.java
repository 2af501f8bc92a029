package example.listener;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/** A Spring listener that does not wait for its KafkaTemplate sends to complete can lose output records. */
class ReceiptListenerTest {

    @SimulatedTest(seeds = 10, topics = {"payments", "receipts"})
    void fixed(Simulation sim) {
        everyPaymentHasAReceipt(sim, "default");
    }

    @Tag("faulty")
    @SimulatedTest(topics = {"payments", "receipts"})
    void faulty(Simulation sim) {
        everyPaymentHasAReceipt(sim, "faulty");
    }

    private void everyPaymentHasAReceipt(Simulation sim, String profile) {
        // Spring starts inside the process, so that a crash ends its context.
        var app = sim.process("app", () -> ReceiptApplication.main("--spring.profiles.active=" + profile,
                "--spring.kafka.bootstrap-servers=" + sim.bootstrapServers(),
                "--spring.kafka.consumer.properties.session.timeout.ms=6000"));
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("payments", "payment-" + i));

        sim.injectFaults(ofSeconds(10), app);
        sim.awaitConsumed("receipts", "payments");

        sim.assertPipeline("payments", "receipts").losesNothing();
    }
}
