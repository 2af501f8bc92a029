package example.pipeline;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/** A consume-transform-produce pipeline can duplicate its output unless it uses a transaction. */
class PayoutsTest {

    /** A variant of the application. */
    private interface Pipeline {
        void run(String servers, String instance) throws Exception;
    }

    @SimulatedTest(seeds = 10, topics = {"claims", "payouts"})
    void fixed(Simulation sim) {
        everyClaimIsPaidOnce(sim, Payouts::run);
    }

    @Tag("faulty")
    @SimulatedTest(topics = {"claims", "payouts"})
    void faulty(Simulation sim) {
        everyClaimIsPaidOnce(sim, FaultyPayouts::run);
    }

    private void everyClaimIsPaidOnce(Simulation sim, Pipeline pipeline) {
        var first = sim.process("payer-1", () -> pipeline.run(sim.bootstrapServers(), "payer-1"));
        var second = sim.process("payer-2", () -> pipeline.run(sim.bootstrapServers(), "payer-2"));
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("claims", "customer-" + i % 5, "claim-" + i));

        sim.injectFaults(ofSeconds(10), first, second);
        sim.awaitConsumed("payouts", "claims");

        sim.assertPipeline("claims", "payouts").losesNothing().duplicatesNothing().keepsKeyOrder();
    }
}
