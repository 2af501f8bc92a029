package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.testkit.ActiveRule;
import dev.seedlog.testkit.FaultRule;
import dev.seedlog.testkit.Simulation;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Fault rules apply to Kafka's clients in a simulation, and never to the brokers or the feeds. */
class FaultRulesTest {

    private static void forwardOne(Simulation sim, Map<String, Object> producerSettings) {
        sim.process("app", () -> Forwarder.atLeastOnce(sim, producerSettings));
        Forwarder.feed(sim, 1, Duration.ofSeconds(1));
        sim.awaitConsumed(Forwarder.GROUP, "in");
        sim.assertPipeline("in", "out").losesNothing().duplicatesNothing();
    }

    @Test
    void theClientsRecoverFromRetriableErrors() {
        Forwarder.SIMULATOR.run(sim -> {
            ActiveRule replication = sim.inject(FaultRule.on("Fetch").topic("out").count());
            ActiveRule feed = sim.inject(FaultRule.on("Produce").topic("in").count());
            sim.inject(FaultRule.on("FindCoordinator").group(Forwarder.GROUP).error("COORDINATOR_NOT_AVAILABLE"));
            sim.inject(FaultRule.on("OffsetFetch").group(Forwarder.GROUP).topic("in").partition(0).disconnect());
            sim.inject(FaultRule.on("Fetch").topic("in").errorAfter("NOT_LEADER_OR_FOLLOWER").times(3));
            sim.inject(FaultRule.on("Produce").errorAfter("REQUEST_TIMED_OUT"));
            sim.inject(FaultRule.on("commit").loseResponse());
            forwardOne(sim, Map.of());
            assertEquals(0, replication.fired() + feed.fired());
        });
    }

    @Test
    void theReportShowsTheErrorThatCausedADuplicate() {
        assertFails(Forwarder.SIMULATOR.brokers(1), sim -> {
            sim.inject(FaultRule.on("Produce").errorAfter("REQUEST_TIMED_OUT"));
            forwardOne(sim, Map.of("enable.idempotence", false));
        }, "has 2 outputs", "gets an injected REQUEST_TIMED_OUT after the broker has handled its Produce request");
    }

    @Test
    void aRuleThatNeverFiresFailsTheTestUnlessItIsOptional() {
        assertFails(FailingRuns.SMALL, sim -> {
            sim.inject(FaultRule.on("Fetch").hold().optional());
            sim.inject(FaultRule.on("EndTxn").hold());
        }, "The rule [api=EndTxn action=hold] has never fired");
    }
}
