package dev.seedlog.sim.mutant;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The program behind {@code ci/sim/mutants.sh}. Each bug loads the simulator again, so each trial gets a JVM. */
public final class Trials {

    private Trials() {
    }

    static List<Trial> all() {
        return Stream.of(SeedTrials.withAllFaults(), SeedTrials.ofChecks(), SeedTrials.ofFaults(),
                ScenarioTrials.all(), ShrinkTrials.all(), ModelTrials.all()).flatMap(Function.identity()).toList();
    }

    /** Prints the names of all trials, or runs the one that the arguments name and prints its result last. */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            all().forEach(trial -> System.out.println(trial.name()));
            return;
        }
        String name = String.join(" ", arguments);
        Trial trial = all().stream().filter(each -> each.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no trial '" + name + "'"));
        try {
            System.out.println(trial.run().call());
        } catch (AssertionError e) {
            System.out.println(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            System.exit(1);
        }
    }
}
