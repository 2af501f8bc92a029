package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.property.ClusterPropertiesTest;
import dev.seedlog.sim.property.FixedTries;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.PlanSize;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.run.SeedRun;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** A run that shows a planted bug shrinks to a few faults, whether a seed or a property has found it. */
final class ShrinkTrials {

    private static final Mutant MUTANT = Mutant.ACKNOWLEDGED_TOO_EARLY;
    private static final int MAX_FAULTS_OF_A_SEED = 4;
    private static final int MAX_CLIENTS_OF_A_SEED = 3;
    private static final int MAX_FAULTS_OF_A_PROPERTY = 5;
    private static final int MAX_TRIES = 200;

    private ShrinkTrials() {
    }

    /**
     * Runs a seed with the classes of its own class loader. Returns the file of its shrunk plan, or "" if it passes.
     */
    public static final class ShrunkSeed implements BiFunction<String, Long, String> {
        @Override
        public String apply(String faults, Long seed) {
            Plan plan = PlanGenerator.generate(seed);
            Run run = new Run(plan, SeedRun.run(plan));
            return run.firstViolation().isEmpty() ? ""
                    : PlanFile.of(new Shrinker(run, SeedRun::run, (best, runs) -> true).shrink()).text();
        }
    }

    static Stream<Trial> all() {
        return Stream.of(new Trial("shrinking", MUTANT.name(), "seed", ShrinkTrials::shrinkSeed),
                new Trial("shrinking", MUTANT.name(), "property", ShrinkTrials::shrinkProperty));
    }

    private static String shrinkSeed() {
        BiFunction<String, Long, String> world = MutantWorld.with(MUTANT.bug(), ShrunkSeed.class);

        Found found = Found.within(MUTANT.maxSeeds(), seed -> world.apply(VerdictOfSeed.ALL, seed));

        PlanFile shrunk = PlanFile.parse(found.verdict());
        PlanSize size = PlanSize.of(shrunk.plan());
        assertTrue(MUTANT.explains(shrunk.violation()), "an unknown symptom: " + shrunk.violation());
        assertTrue(size.faults() <= MAX_FAULTS_OF_A_SEED && size.clients() <= MAX_CLIENTS_OF_A_SEED,
                "it shrinks only to " + size);
        assertEquals(List.of(), SeedRun.run(shrunk.plan()).violations(), "the plan also fails without the bug");
        return new Found(found.seed(), "shrinks to " + size).toString();
    }

    private static String shrinkProperty() throws ClassNotFoundException {
        List<Failure> failures = run(MutantWorld.load(MUTANT.bug(), ClusterPropertiesTest.class),
                "acknowledgedRecordsSurvive");

        assertEquals(1, failures.size(), "failed properties");
        String report = failures.get(0).getException().toString();
        Matcher faults = Pattern.compile("violated with (\\d+) fault").matcher(report);
        assertTrue(faults.find() && MUTANT.explains(report), report);
        int count = Integer.parseInt(faults.group(1));
        assertTrue(count >= 1 && count <= MAX_FAULTS_OF_A_PROPERTY, "it shrinks only to " + count + " faults");
        return "shrinks to " + count + " faults";
    }

    /** Lets jqwik run a property. */
    private static List<Failure> run(Class<?> properties, String name) {
        Method property = Arrays.stream(properties.getDeclaredMethods())
                .filter(method -> method.getName().equals(name)).findFirst().orElseThrow();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        System.setProperty(FixedTries.TRIES, String.valueOf(MAX_TRIES));
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(properties, property)).build(), listener);
        return listener.getSummary().getFailures();
    }
}
