package dev.seedlog.sim.mutant;

import dev.seedlog.sim.page.RunRecording;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.BadPlanException;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.PlanSize;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.RunSummary;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.run.SeedRange;
import dev.seedlog.sim.run.SeedRun;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The program behind {@code bin/plant}: runs a plan with a planted bug, and prints the shrunk scenario. */
public final class Plant {
    private static final int MAX_NOISE_SEEDS = 200;
    private static final int MAX_SHRINKING_RUNS = 60;

    private Plant() {
    }

    /** The bugs that change one method, with their names. Several tables may list the same one. */
    static Stream<Map.Entry<String, Bug>> bugs() {
        return Stream.of(named(Mutant.values(), Mutant::bug), named(CheckBug.values(), CheckBug::bug),
                named(SharedCheckBug.values(), SharedCheckBug::bug),
                named(SingleFaultBug.values(), SingleFaultBug::bug), named(ClusterBug.values(), ClusterBug::bug),
                named(ScenarioBug.values(), ScenarioBug::bug), named(TransactionBug.values(), TransactionBug::bug),
                named(ModelBug.values(), ModelBug::bug))
                .flatMap(Function.identity());
    }

    static Optional<Bug> find(String name) {
        return bugs().filter(each -> each.getKey().equals(name)).map(Map.Entry::getValue).findFirst();
    }

    private static <E extends Enum<E>> Stream<Map.Entry<String, Bug>> named(E[] table, Function<E, Bug> bug) {
        return Stream.of(table).map(row -> Map.entry(row.name(), bug.apply(row)));
    }

    /**
     * The arguments are the bug's name, the plan's file, and the directory for the results. Lists the bugs if there are
     * no arguments, or the name is unknown.
     */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        if (arguments.length == 0) {
            printBugs(System.out);
            return;
        }
        Bug bug = find(arguments[0]).orElse(null);
        if (bug == null) {
            printBugs(System.err);
            System.err.println("plant: there is no bug " + arguments[0] + "; choose one of the bugs above");
            System.exit(2);
        }
        System.out.println("planted " + arguments[0] + " in " + methodOf(bug));
        @SuppressWarnings("unchecked")
        var search = (ToIntFunction<String[]>) MutantWorld.load(bug, Search.class).getConstructor().newInstance();
        System.exit(search.applyAsInt(arguments));
    }

    private static void printBugs(PrintStream out) {
        bugs().map(Map.Entry::getKey).distinct().sorted()
                .forEach(name -> out.printf("%-36s %s%n", name, methodOf(find(name).orElseThrow())));
    }

    private static String methodOf(Bug bug) {
        return bug.className() + "." + bug.method().split("/")[0];
    }

    /** Runs with the classes of its own class loader, which have the bug. Returns the exit status. */
    public static final class Search implements ToIntFunction<String[]> {
        @Override
        public int applyAsInt(String[] arguments) {
            try {
                return search(PlanFile.read(Path.of(arguments[1])).plan(), Path.of(arguments[2]), arguments[0]);
            } catch (BadPlanException e) {
                System.err.println("plant: " + arguments[1] + ": " + e.getMessage());
                return 2;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static int search(Plan plan, Path directory, String name) throws IOException {
            Run first = new Run(plan, SeedRange.compared(SeedRun.run(plan), SeedRun.run(plan)));
            if (first.shows("nondeterminism")) {
                print(first);
                return 0;
            }
            Run failed = first;
            int runs = 1;
            for (; failed.firstViolation().isEmpty() && runs < MAX_NOISE_SEEDS; runs++) {
                Plan other = plan.withNoiseSeed(plan.noiseSeed() + runs);
                failed = new Run(other, SeedRun.run(other));
            }
            if (failed.firstViolation().isEmpty()) {
                System.out.println("The plan does not show the bug, with " + runs + " different timings.");
                return 1;
            }
            Run shrunk = new Shrinker(failed, SeedRun::run, (best, done) -> done < MAX_SHRINKING_RUNS).shrink();
            System.out.println("found in run " + runs + ", and shrunk to " + PlanSize.of(shrunk.plan()) + ":");
            print(shrunk);
            Files.writeString(directory.resolve(name + ".edn"), PlanFile.of(shrunk).text());
            RunRecording.pageOf(name, shrunk).write(directory.resolve(name + ".html"));
            System.out.println("wrote " + name + ".edn and " + name + ".html");
            return 0;
        }

        private static void print(Run run) {
            PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            RunSummary.print(out, run);
            out.flush();
        }
    }
}
