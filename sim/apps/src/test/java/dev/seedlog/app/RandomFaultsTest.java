package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.assertFails;
import static dev.seedlog.app.FailingRuns.withProperty;
import static dev.seedlog.app.Forwarder.CLASSIC;
import static dev.seedlog.app.Forwarder.CONSUMER;
import static dev.seedlog.app.Forwarder.GROUP;
import static dev.seedlog.app.Forwarder.SIMULATOR;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.PipelineAssert;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correct applications pass under random faults, and the report of a faulty one explains it. */
class RandomFaultsTest {

    private static final Duration FAULTS = ofSeconds(20);

    @SimulatedTest(seeds = 1, topics = {"in", "out"})
    void plainClientsLoseNothing(Simulation sim) {
        forward(sim, name -> () -> Forwarder.atLeastOnce(sim, Map.of())).losesNothing().keepsKeyOrder()
                .commitsAfterOutput(GROUP);
    }

    @SimulatedTest(seeds = 1, topics = {"in", "out"})
    void transactionsForwardExactlyOnce(Simulation sim) {
        forward(sim, name -> () -> Forwarder.exactlyOnce(sim, CLASSIC, name)).losesNothing().duplicatesNothing()
                .keepsKeyOrder();
    }

    @SimulatedTest(seeds = 1, topics = {"in", "out"})
    void aGroupWithBothProtocolsLosesNothing(Simulation sim) {
        forward(sim, name -> () -> Forwarder.atLeastOnce(sim, name.equals("app-1") ? CLASSIC : CONSUMER, Map.of()))
                .losesNothing().keepsKeyOrder().commitsAfterOutput(GROUP);
    }

    @SimulatedTest(seeds = 1, topics = {"in", "out"},
            config = {"group.consumer.session.timeout.ms=6000", "group.consumer.heartbeat.interval.ms=2000"})
    void transactionsForwardExactlyOnceWithTheConsumerProtocol(Simulation sim) {
        forward(sim, name -> () -> Forwarder.exactlyOnce(sim, CONSUMER, name)).losesNothing().duplicatesNothing()
                .keepsKeyOrder();
    }

    @Test
    @Tag("slow")
    void aFailureIsShrunkAndRepeatsWithItsOptions() {
        Simulator.Body test =
                sim -> forward(sim, name -> () -> Forwarder.atLeastOnce(sim, Map.of())).duplicatesNothing();

        String report = assertFails(SIMULATOR.seeds(20), test, "has 2 outputs", "INFO Forwarder: forwarded value-");

        Matcher options = Pattern.compile("-Dseedlog.seed=(\\d+) -Dseedlog.faults=(\\d+)  # on JDK").matcher(report);
        assertTrue(options.find(), "one fault is enough");
        assertTrue(Files.exists(Path.of(report.substring(report.indexOf("page:") + "page:".length()).strip())));
        withProperty("seedlog.seed", options.group(1), () -> withProperty("seedlog.faults", options.group(2),
                () -> assertEquals(report, assertFails(SIMULATOR, test))));
    }

    private static PipelineAssert forward(Simulation sim, Function<String, SimulatedProcess.Main> main) {
        var first = sim.process("app-1", main.apply("app-1"));
        var second = sim.process("app-2", main.apply("app-2"));
        Forwarder.feed(sim, 100, FAULTS);
        sim.injectFaults(FAULTS, first, second);
        sim.awaitConsumed(GROUP, "in");
        return sim.assertPipeline("in", "out");
    }
}
