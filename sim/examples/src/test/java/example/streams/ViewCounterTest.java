package example.streams;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Tag;

/**
 * With the default at-least-once guarantee, Kafka Streams can count a view twice: the restored count already includes
 * records that are then reprocessed.
 */
class ViewCounterTest {

    private static final Map<String, Object> CLASSIC = Map.of("session.timeout.ms", 6_000);

    @SimulatedTest(seeds = 10, topics = {"views", "view-counts"})
    void fixed(Simulation sim) {
        everyViewCountsOnce(sim, StreamsConfig.EXACTLY_ONCE_V2, CLASSIC);
    }

    /** With KIP-1071, the brokers assign the tasks and set the session timeout. */
    @SimulatedTest(seeds = 10, topics = {"views", "view-counts"},
            config = {"group.streams.session.timeout.ms=6000", "group.streams.heartbeat.interval.ms=1000"})
    void fixedInAStreamsGroup(Simulation sim) {
        everyViewCountsOnce(sim, StreamsConfig.EXACTLY_ONCE_V2, Map.of("group.protocol", "streams"));
    }

    @Tag("faulty")
    @SimulatedTest(topics = {"views", "view-counts"})
    void faulty(Simulation sim) {
        everyViewCountsOnce(sim, StreamsConfig.AT_LEAST_ONCE, CLASSIC);
    }

    private void everyViewCountsOnce(Simulation sim, String guarantee, Map<String, Object> groupSettings) {
        var settings = new HashMap<>(groupSettings);
        settings.putAll(Map.of("bootstrap.servers", sim.bootstrapServers(), "processing.guarantee", guarantee));
        var first = sim.process("counter-1", () -> ViewCounter.start(settings));
        var second = sim.process("counter-2", () -> ViewCounter.start(settings)).allowDiskLoss();
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("views", "page-" + i % 6, "view-" + i));

        sim.injectFaults(ofSeconds(10), first, second);
        sim.awaitConsumed("counter", "views");

        Map<String, Long> counts = new TreeMap<>();
        sim.records("view-counts", new StringDeserializer(), new LongDeserializer())
                .forEach(update -> counts.put(update.key(), update.value()));
        assertThat(counts).hasSize(6);
        counts.forEach((page, count) -> assertThat(count).as("views of " + page).isEqualTo(5));
    }
}
