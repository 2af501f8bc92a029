package dev.seedlog.app;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.Simulator;

/** Runs simulations that must fail. */
final class FailingRuns {

    /** The cheapest cluster, for tests that do not use it. */
    static final Simulator SMALL = Simulator.named("small").brokers(1).seeds(1);

    private FailingRuns() {
    }

    /** Asserts that a simulation fails with a report that has these texts, and returns the report. */
    static String assertFails(Simulator simulator, Simulator.Body test, String... expected) {
        String report = assertThrows(AssertionError.class, () -> simulator.run(test)).getMessage();
        System.out.println(report);
        for (String text : expected) {
            assertTrue(report.contains(text), () -> "'" + text + "' is missing in: " + report);
        }
        return report;
    }

    static void assertProcessFails(SimulatedProcess.Main main, String... expected) {
        assertFails(SMALL, sim -> sim.process("app", main).awaitExit(), expected);
    }

    static void withProperty(String name, String value, Runnable action) {
        System.setProperty(name, value);
        try {
            action.run();
        } finally {
            System.clearProperty(name);
        }
    }
}
