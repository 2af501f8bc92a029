package example.kit;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.listener.ReceiptApplication;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/**
 * A Spring Boot application gets freshly loaded classes on every restart, and reaches the simulated cluster at the
 * default bootstrap address.
 */
@Tag("kit")
class MainClassTest {

    @SimulatedTest(seeds = 1, topics = {"payments", "receipts"})
    void springStartsAgainAfterACrash(Simulation sim) {
        var service = sim.process("service", ReceiptApplication.class);
        service.crashAt(Moment.BEFORE_SEND);
        sim.feed(3, ofSeconds(1), i -> new ProducerRecord<>("payments", "payment-" + i));

        sim.assertPipeline("payments", "receipts").losesNothing();
    }
}
