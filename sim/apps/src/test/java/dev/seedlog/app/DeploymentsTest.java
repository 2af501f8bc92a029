package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random faults stop processes cleanly, and add instances. */
@Tag("slow")
class DeploymentsTest {

    private static SimulatedProcess start(Simulation sim, String name, Runnable shutdownHook) {
        return sim.process(name, () -> {
            Runtime.getRuntime().addShutdownHook(new Thread(shutdownHook));
            Thread.currentThread().join();
        });
    }

    @Test
    void aRollingRestartStopsOneProcessAfterTheOther() {
        assertFails(SMALL.seeds(30), sim -> {
            List<String> stops = new ArrayList<>();
            sim.injectFaults(ofSeconds(5), start(sim, "a", () -> stops.add("a")),
                    start(sim, "b", () -> stops.add("b")));
            assertNotEquals(List.of("a", "b"), stops);
        }, "rolling restart of [a, b]", "gets SIGTERM");
    }

    @SimulatedTest(seeds = 10, brokers = 1)
    void aProcessThatIgnoresSigtermIsReplacedBeforeTheFaultsEnd(Simulation sim) {
        var app = start(sim, "app", new Semaphore(0)::acquireUninterruptibly).allowScaleOut();
        sim.injectFaults(ofSeconds(5), app);

        assertTrue(app.isRunning());
    }

    @Test
    void onlyAProcessThatAllowsItGetsAnotherInstance() {
        SimulatedProcess.Main singleton = () -> {
            assertEquals("app", InetAddress.getLocalHost().getHostName());
            Thread.currentThread().join();
        };
        SMALL.seeds(30).run(sim -> sim.injectFaults(ofSeconds(5), sim.process("app", singleton)));
        assertFails(SMALL.seeds(30),
                sim -> sim.injectFaults(ofSeconds(5), sim.process("app", singleton).allowScaleOut()),
                "add app-extra-1 for");
    }
}
