package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static dev.seedlog.app.Forwarder.GROUP;
import static dev.seedlog.app.Forwarder.SIMULATOR;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.Broker;
import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.PipelineAssert;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each scripted fault has its effect, and each check of a pipeline notices its bug. */
class ScriptedFaultsTest {

    private static final Simulator ONE_BROKER = SIMULATOR.brokers(1).partitions(1);

    private static SimulatedProcess atLeastOnce(Simulation sim) {
        return sim.process("app", () -> Forwarder.atLeastOnce(sim, Map.of()));
    }

    private static PipelineAssert forwardOne(Simulation sim) {
        Forwarder.feed(sim, 1, ofSeconds(1));
        sim.awaitConsumed(GROUP, "in");
        return sim.assertPipeline("in", "out");
    }

    @ParameterizedTest
    @CsvSource({"AFTER_POLL, 1", "BEFORE_SEND, 1", "AFTER_SEND, 2", "BEFORE_COMMIT, 2", "AFTER_COMMIT, 1"})
    void aCrashRepeatsWhatWasSentAndNotCommitted(Moment moment, int outputs) {
        ONE_BROKER.run(sim -> {
            atLeastOnce(sim).crashAt(moment);
            forwardOne(sim);
            assertEquals(outputs, sim.records("out").size());
        });
    }

    @Test
    void aLostResponseDuplicatesWithoutIdempotence() {
        assertFails(ONE_BROKER, sim -> {
            sim.process("app", () -> Forwarder.atLeastOnce(sim, Map.of("enable.idempotence", false)))
                    .loseNextSendResponse();
            forwardOne(sim).duplicatesNothing();
        }, "The input value-0 (in-0@0) has 2 outputs: [out-0@0, out-0@1].", "loses the response to its send",
                "assigns app [in-0]", "polled in-0@0", "INFO Forwarder: forwarded value-0", "page:");
    }

    @Test
    void aReportNamesTheOwnersInAnUpgradedGroup() throws IOException {
        Simulator simulator = ONE_BROKER.config(
                Map.of("group.consumer.session.timeout.ms", "3000", "group.consumer.heartbeat.interval.ms", "500"));
        String report = assertFails(simulator, sim -> {
            SimulatedProcess old = atLeastOnce(sim);
            sim.runFor(ofSeconds(3));
            sim.process("new", () -> Forwarder.atLeastOnce(sim, Forwarder.CONSUMER, Map.of()))
                    .pauseAt(Moment.BEFORE_COMMIT, ofSeconds(20));
            sim.runFor(ofSeconds(3));
            old.kill();
            sim.runFor(ofSeconds(8));
            old.start();
            forwardOne(sim).duplicatesNothing();
        }, "has 2 outputs", "converted to the consumer protocol", "app has epoch 1, owns [in-0]", "app is removed",
                "new is removed", "asks to commit offset 1 of in-0");
        assertFalse(logOf(report).contains("group forwarder: deleted"));
    }

    @Test
    void theLogShowsTheDeletionOfAConsumerGroup() throws IOException {
        String report = assertFails(ONE_BROKER, sim -> {
            try (var consumer = Forwarder.consumer(sim, Forwarder.CONSUMER)) {
                consumer.poll(Forwarder.POLL);
            }
            try (var admin = Admin.create(Map.of("bootstrap.servers", sim.bootstrapServers()))) {
                admin.deleteConsumerGroups(List.of(GROUP)).all().get();
            }
            throw new AssertionError("a failure writes the log");
        });
        assertTrue(logOf(report).contains("group forwarder: deleted"));
    }

    private static String logOf(String report) throws IOException {
        return Files.readString(Path.of(report.replaceAll("(?s).*\n  log: +([^\n]+).*", "$1")));
    }

    @Test
    void theClientsRetryLostResponses() {
        ONE_BROKER.run(sim -> {
            atLeastOnce(sim).loseNextSendResponse().loseNextCommitResponse();
            forwardOne(sim).losesNothing().duplicatesNothing();
        });
    }

    @Test
    void anAbortedTransactionIsNoOutput() {
        ONE_BROKER.run(sim -> {
            sim.process("app", () -> Forwarder.exactlyOnce(sim, Forwarder.CLASSIC, "app"))
                    .crashAt(Moment.BEFORE_COMMIT);
            forwardOne(sim).losesNothing().duplicatesNothing();
            assertEquals(2, sim.records("out").get(0).offset());
        });
    }

    @Test
    void aPausePastTheSessionFailsTheCommit() {
        assertFails(ONE_BROKER, sim -> {
            atLeastOnce(sim).pauseAt(Moment.AFTER_POLL, ofSeconds(10));
            forwardOne(sim).duplicatesNothing();
        }, "paused", "CommitFailedException");
    }

    @Test
    void aCrashAfterAnEarlyCommitLosesTheRecord() {
        assertFails(ONE_BROKER, sim -> {
            sim.process("app", () -> Forwarder.atMostOnce(sim)).crashAt(Moment.AFTER_COMMIT);
            forwardOne(sim).losesNothing();
        }, "The input value-0 (in-0@0) has no output in out");
    }

    @Test
    void aCrashAfterACommitComesBeforeTheNextStatement() {
        ONE_BROKER.run(sim -> {
            List<Object> handled = new ArrayList<>();
            sim.process("app", () -> {
                var consumer = Forwarder.consumer(sim);
                var records = consumer.poll(ofSeconds(100));
                consumer.commitSync();
                records.forEach(handled::add);
            }).crashAt(Moment.AFTER_COMMIT);

            assertThrows(AssertionError.class, forwardOne(sim)::duplicatesNothing, "there is no output to check");
            assertEquals(List.of(), handled);
        });
    }

    @Test
    void anOpenTransactionIsNoAcknowledgement() {
        assertFails(ONE_BROKER, sim -> {
            sim.process("app", () -> {
                var consumer = Forwarder.consumer(sim);
                var producer = Forwarder.producer(sim, Map.of("transactional.id", "app"));
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(Forwarder.output(consumer.poll(ofSeconds(100)).iterator().next())).get();
                consumer.commitSync();
                producer.commitTransaction();
            });
            forwardOne(sim).losesNothing().commitsAfterOutput(GROUP);
        }, "had no acknowledged output");
    }

    @Test
    void anEarlyCommitIsFoundWithoutACrash() {
        assertFails(ONE_BROKER, sim -> {
            sim.process("app", () -> Forwarder.atMostOnce(sim));
            forwardOne(sim).losesNothing().commitsAfterOutput(GROUP);
        }, "The input value-0 (in-0@0) had no acknowledged output when process app asked to commit it");
    }

    @Test
    void reversedOutputsBreakTheKeyOrder() {
        assertFails(ONE_BROKER, sim -> {
            sim.feed(2, ofSeconds(1), i -> new ProducerRecord<>("in", "key", "value-" + i));
            sim.feed(2, ofSeconds(1), i -> new ProducerRecord<>("out", "key", "VALUE-" + (1 - i)));
            sim.assertPipeline("in", "out").matchedBy(in -> in.value().toUpperCase(Locale.ROOT), ConsumerRecord::value)
                    .losesNothing().keepsKeyOrder();
        }, "its output out-0@1 does not come before out-0@0");
    }

    @Test
    void aFaultThatNeverHappensFailsTheTest() {
        assertFails(SMALL, sim -> sim.process("app", () -> {}).crashAt(Moment.AFTER_POLL),
                "The test ended before the fault that should hit process app after its next poll.");
    }

    @SimulatedTest(seeds = 1, topics = "in", partitions = 1)
    void theTestItselfUsesClientsAndFailsBrokers(Simulation sim) throws Exception {
        var producer = Forwarder.producer(sim, Map.of());
        producer.send(new ProducerRecord<>("in", "before")).get();
        Broker leader = sim.leaderOf("in", 0);

        sim.cutPower(leader);

        assertEquals(1, producer.send(new ProducerRecord<>("in", "after")).get().offset());
        assertThrows(IllegalStateException.class, () -> sim.cutPower(sim.leaderOf("in", 0)));
        sim.allowDataLoss();
        sim.cutPower(sim.leaderOf("in", 0));
        assertTrue(leader.restart().isRunning());
    }
}
