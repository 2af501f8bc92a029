package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.property.ClusterPropertiesTest;
import dev.seedlog.sim.property.FixedTries;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** A property finds a planted bug, and jqwik shrinks its list of faults. */
@EnabledIfSystemProperty(named = "seedlog.mutants", matches = "all")
class PropertyMutantTest {

    private static final int MAX_TRIES = 200;
    private static final int MAX_FAULTS = 5;

    @Test
    void anEarlyAcknowledgementIsFoundAndShrunkToAFewFaults() throws ClassNotFoundException {
        Mutant mutant = Mutant.ACKNOWLEDGED_TOO_EARLY;

        List<Failure> failures = run(MutantWorld.load(mutant.bug(), ClusterPropertiesTest.class),
                "acknowledgedRecordsSurvive");

        assertEquals(1, failures.size(), "failed properties");
        String report = failures.get(0).getException().toString();
        Matcher faults = Pattern.compile("violated with (\\d+) faults").matcher(report);
        assertTrue(faults.find() && mutant.explains(report), report);
        int count = Integer.parseInt(faults.group(1));
        assertTrue(count >= 1 && count <= MAX_FAULTS, report);
    }

    /** Lets jqwik run a property. It prints the original and the shrunk sample. */
    private static List<Failure> run(Class<?> properties, String name) {
        Method property = Arrays.stream(properties.getDeclaredMethods())
                .filter(method -> method.getName().equals(name)).findFirst().orElseThrow();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        Object before = System.setProperty(FixedTries.TRIES, String.valueOf(MAX_TRIES));
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectMethod(properties, property)).build(), listener);
        } finally {
            System.getProperties().compute(FixedTries.TRIES, (key, value) -> before);
        }
        return listener.getSummary().getFailures();
    }
}
