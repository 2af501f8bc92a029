package example.retry;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;

/** Application-level retries can reorder records with the same key, even with an idempotent producer. */
class PriceRelayTest {

    private final List<String> prices = IntStream.range(0, 30).mapToObj(i -> "price-" + i).toList();
    private final FakeOutbox outbox = new FakeOutbox();

    @SimulatedTest(seeds = 10, topics = "prices")
    void fixed(Simulation sim) {
        pricesKeepTheirOrder(sim, () -> PriceRelay.run(sim.bootstrapServers(), outbox));
    }

    @Tag("faulty")
    @SimulatedTest(topics = "prices")
    void faulty(Simulation sim) {
        pricesKeepTheirOrder(sim, () -> FaultyPriceRelay.run(sim.bootstrapServers(), outbox));
    }

    private void pricesKeepTheirOrder(Simulation sim, SimulatedProcess.Main main) {
        var relay = sim.process("relay", main);
        var shop = sim.process("shop", () -> {
            for (String price : prices) {
                outbox.insert("coffee", price);
                Thread.sleep(300);
            }
        });

        sim.injectFaults(ofSeconds(10), relay);
        shop.awaitExit();
        sim.awaitUntil(outbox::isEmpty);

        // A restarted relay repeats the changes that it has not deleted.
        var published = sim.records("prices").stream().map(ConsumerRecord::value).distinct().toList();
        assertThat(published).hasSameSizeAs(prices);
        for (int i = 0; i < prices.size(); i++) {
            assertThat(published.get(i)).as("the next price").isEqualTo(prices.get(i));
        }
    }
}
