package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.assertFails;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A report names the consumer that has stopped, although only healthy consumers appear at the end of the timeline. */
class StallsTest {
    private static final Simulator SIMULATOR = Simulator.named("stall").topics("in", "out").seeds(1);

    private static void awaitOutput(Simulation sim) {
        Forwarder.feed(sim, 10, ofSeconds(5));
        sim.awaitUntil(ofSeconds(20), () -> sim.records("out").size() == 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aPausedConsumerOwnsItsLag(String protocol) {
        Map<String, Object> settings = Map.of("group.protocol", protocol);
        // ci/sim/check-page.sh opens the page of this failure.
        assertFails(Simulator.named("paused").topics("in", "out").seeds(1), sim -> {
            sim.process("healthy", () -> Forwarder.atLeastOnce(sim, settings, Map.of()));
            sim.process("stuck", () -> {
                var consumer = Forwarder.consumer(sim, settings);
                while (true) {
                    if (!consumer.poll(Forwarder.POLL).isEmpty()) {
                        LoggerFactory.getLogger(StallsTest.class).warn("the queue is full");
                        consumer.pause(consumer.assignment());
                    }
                }
            });
            sim.runFor(ofSeconds(15));
            sim.broker(2).restart();
            awaitOutput(sim);
        }, "group forwarder is behind", "healthy owns in-", "and has no lag", "stuck owns in-", "and lags by",
                "it last received records from these partitions at", "WARN StallsTest: the queue is full");
    }

    @Test
    void aBlockedConsumerIsNamedAfterItHasLeftItsGroup() {
        assertFails(SIMULATOR.brokers(1), sim -> {
            sim.process("blocked", () -> {
                Forwarder.consumer(sim, Map.of("max.poll.interval.ms", 5_000)).poll(ofSeconds(10));
                Thread.currentThread().join();
            });
            awaitOutput(sim);
        }, "blocked has left partitions without an owner, which lag by 10");
    }

    @Test
    void aShareGroupReportNamesTheOwnerAndTheArchivedRecords() {
        assertFails(SIMULATOR.brokers(1), sim -> {
            sim.process("worker", () -> runFaultyWorker(sim));
            sim.runFor(ofSeconds(11));
            sim.feed(5, ofSeconds(5), i -> new ProducerRecord<>("in", 0, null, "job-" + i));
            sim.awaitUntil(ofSeconds(16), () -> false);
        }, "group workers is behind", "worker owns in-0, in-1, and lags by 1: in-0@4",
                "share group workers archived records that no member accepted or rejected", ":\n    in-0@1..2\n");
    }

    /** Accepts offset 0, always releases offsets 1 and 2, rejects offset 3, and hangs at offset 4. */
    private static void runFaultyWorker(Simulation sim) throws InterruptedException {
        var consumer = new KafkaShareConsumer<>(Map.<String, Object>of("bootstrap.servers", sim.bootstrapServers(),
                "group.id", "workers", "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("in"));
        while (true) {
            for (var job : consumer.poll(Duration.ZERO)) {
                switch (job.value()) {
                    case "job-0" -> consumer.acknowledge(job, AcknowledgeType.ACCEPT);
                    case "job-1", "job-2" -> consumer.acknowledge(job, AcknowledgeType.RELEASE);
                    case "job-3" -> consumer.acknowledge(job, AcknowledgeType.REJECT);
                    default -> Thread.currentThread().join();
                }
            }
            Thread.sleep(50);
        }
    }

    @Test
    void aYoungLagIsNoStall() {
        String report = assertFails(SIMULATOR.brokers(1), sim -> {
            Forwarder.feed(sim, 10, ofSeconds(5));
            Forwarder.consumer(sim).poll(ofSeconds(10));
            throw new AssertionError("another reason");
        }, "another reason");

        assertFalse(report.contains("is behind"), report);
    }

    @Test
    void aGroupWithoutCommitsMayStoreItsOffsetsElsewhere() {
        assertFails(SIMULATOR.brokers(1), sim -> {
            Forwarder.feed(sim, 10, ofSeconds(5));
            Forwarder.consumer(sim).poll(ofSeconds(10));
            sim.runFor(ofSeconds(15));
            throw new AssertionError("another reason");
        }, "group forwarder is behind, unless it stores its offsets outside Kafka");
    }
}
