package dev.seedlog.sim.sweep;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The program behind {@code ci/sim/sweep.sh}. All cases would take hours, so it takes each combination of a kind of
 * file, a fault and a field once in each state of the node. A fixed seed chooses the node's role and the place in the
 * file.
 */
public final class Sweep {

    private Sweep() {
    }

    /** One case of each group of alike ones. */
    static List<SweepCase> select(List<SweepCase> cases, long seed) {
        Map<String, List<SweepCase>> alike = cases.stream().collect(Collectors.groupingBy(
                each -> each.file() + each.fault().title() + each.state(), LinkedHashMap::new, Collectors.toList()));
        RandomSource random = new SeededRandom(seed);
        return alike.values().stream().map(group -> group.get(random.nextInt(group.size()))).toList();
    }

    /** Without arguments, runs the selected cases and prints their table. With a pattern, runs all that match it. */
    public static void main(String[] arguments) {
        List<SweepCase> all = SweepCase.all();
        List<SweepCase> cases = arguments.length == 0 ? select(all, Long.getLong("seedlog.sweep.seed", 1))
                : all.stream().filter(each -> each.matches(arguments[0])).toList();
        System.err.println(cases.size() + " of " + all.size() + " cases");
        Map<SweepCase, String> outcomes = runOrExit(cases, SweepRun::outcomeOf);
        if (arguments.length == 0) {
            System.out.print(SweepTable.of(outcomes, all.size()));
        }
    }

    /** Prints a line for each case, and returns the outcomes. Exits with 1 in the end if a case has failed. */
    static <C> Map<C, String> runOrExit(List<C> cases, Function<C, String> run) {
        Map<C, String> outcomes = new ConcurrentHashMap<>();
        AtomicInteger next = new AtomicInteger();
        cases.parallelStream().map(any -> cases.get(next.getAndIncrement())).forEach(each -> {
            try {
                outcomes.put(each, run.apply(each));
                System.err.println("ok " + each + ": " + outcomes.get(each));
            } catch (AssertionError | RuntimeException e) {
                String why = e.toString().lines().limit(cases.size() == 1 ? Long.MAX_VALUE : 2)
                        .collect(Collectors.joining("\n"));
                System.err.println("FAILED " + each + ": " + why);
            }
        });
        if (outcomes.size() < cases.size()) {
            System.err.println(cases.size() - outcomes.size() + " cases have failed");
            System.exit(1);
        }
        return outcomes;
    }
}
