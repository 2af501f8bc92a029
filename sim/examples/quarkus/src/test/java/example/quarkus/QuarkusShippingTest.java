package example.quarkus;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.testkit.JavaCommand;
import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.net.HttpURLConnection;
import java.net.URI;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs the packaged Quarkus application through a crash, random faults and a graceful shutdown. */
class QuarkusShippingTest {

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) throws Exception {
        var service = sim.process("service", JavaCommand.of(Class.forName("io.quarkus.runner.GeneratedMain"))
                .property("kafka.bootstrap.servers", sim.bootstrapServers()));
        service.crashAt(Moment.BEFORE_COMMIT);
        sim.feed(20, ofSeconds(15), i -> new ProducerRecord<>("orders", "order-" + i));
        sim.awaitUntil(() -> !service.isRunning());

        sim.injectFaults(ofSeconds(10), service);

        sim.awaitConsumed("shipping", "orders");
        sim.assertPipeline("orders", "shipments").losesNothing();
        service.awaitListening(8080);
        var health = (HttpURLConnection) URI.create("http://service:8080/q/health/live").toURL().openConnection();
        assertEquals(200, health.getResponseCode());
        service.stop();
    }
}
