package example.outbox;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/**
 * A service that writes to its database and then to Kafka can lose records. A transactional outbox prevents the loss.
 */
class CheckoutTest {

    /** A variant of the application. */
    private interface Service {

        void run(String servers, String url) throws Exception;
    }

    @SimulatedTest(seeds = 10, topics = {"carts", "orders"})
    void fixed(Simulation sim) {
        everyOrderIsAnnounced(sim, Checkout::run);
    }

    @Tag("faulty")
    @SimulatedTest(topics = {"carts", "orders"})
    void faulty(Simulation sim) {
        everyOrderIsAnnounced(sim, FaultyCheckout::run);
    }

    private void everyOrderIsAnnounced(Simulation sim, Service service) {
        String url = sim.database("create table orders (id varchar primary key)", "create table outbox (id varchar)");
        var checkout = sim.process("checkout", () -> service.run(sim.bootstrapServers(), url));
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("carts", "cart-" + i));
        sim.injectFaults(ofSeconds(10), checkout);
        sim.assertPipeline("carts", "orders").losesNothing();
    }
}
