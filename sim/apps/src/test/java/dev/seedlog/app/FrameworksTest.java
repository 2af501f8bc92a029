package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.FaultPlan;
import dev.seedlog.testkit.FaultPlans;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** JUnit and jqwik shrink a failure to the one fault that it needs. */
class FrameworksTest {

    private static void assertStartsOnce(Simulation sim, List<String> starts) {
        sim.injectFaults(ofSeconds(100), sim.process("app", () -> {
            starts.add("start");
            Thread.currentThread().join();
        }));
        sim.runFor(ofSeconds(1));
        assertEquals(1, starts.size());
    }

    /** Fails, and only runs when it is selected. */
    static class WithJUnit {

        private final List<String> starts = new ArrayList<>();

        @SimulatedTest(brokers = 1)
        void neverRestarts(Simulation sim) {
            assertStartsOnce(sim, starts);
        }
    }

    /** Fails, and only runs when it is selected. */
    static class WithJqwik {

        @Property(seed = "1")
        void neverRestarts(@ForAll(supplier = FaultPlans.class) FaultPlan plan) {
            SMALL.run(plan, sim -> assertStartsOnce(sim, new ArrayList<>()));
        }
    }

    private static TestExecutionSummary run(DiscoverySelector selector) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selector).build(),
                listener);
        return listener.getSummary();
    }

    private static String failureOf(DiscoverySelector selector) {
        var failures = run(selector).getFailures();
        return failures.getLast().getException().getMessage();
    }

    @Test
    void junitShowsTheFailingSeedAsFailedAndItsShrinkingAsSkipped() {
        TestExecutionSummary summary = run(DiscoverySelectors.selectClass(WithJUnit.class));

        List<String> failed =
                summary.getFailures().stream().map(each -> each.getTestIdentifier().getDisplayName()).toList();
        assertEquals(List.of(failed.get(0), failed.get(0) + ", report"), failed);
        assertTrue(summary.getTestsAbortedCount() > 0);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithJUnit.class, WithJqwik.class})
    void oneCrashRemains(Class<?> test) {
        String report = failureOf(DiscoverySelectors.selectClass(test));

        assertTrue(Pattern.compile("faults:\n +\\d+\\. crash app at \\S+\n  what happened").matcher(report).find(),
                report);
    }

    @Test
    void aRerunOfOneInvocationDoesNotPass() {
        String report = failureOf(DiscoverySelectors.selectIteration(
                DiscoverySelectors.selectMethod(WithJUnit.class, "neverRestarts", Simulation.class), 5));

        assertTrue(report.startsWith("A single invocation of a simulated test cannot run alone"), report);
    }
}
