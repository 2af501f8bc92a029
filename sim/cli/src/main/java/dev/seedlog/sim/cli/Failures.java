package dev.seedlog.sim.cli;

import dev.seedlog.cli.Launcher;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.Cause;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The failing seeds in a seed range, grouped by the {@link Cause} of their first violation. */
final class Failures {

    private static final int MAX_SEEDS_SHOWN = 10;
    /** A smaller plan cannot show the first of these, and each try of the others takes minutes. */
    private static final Set<String> NOT_SHRUNK = Set.of("nondeterminism", "never-ends", "out-of-memory");

    private final Map<String, Group> groups = new LinkedHashMap<>();

    /** The seeds that failed with the same cause, with the first such run and its plan file, if saved. */
    private record Group(Set<Long> seeds, Run first, @Nullable SavedPlan saved) {
    }

    private final CommandLine command;
    private final @Nullable Path folder;
    private final String options;

    /**
     * @param folder gets the plan of the first seed of each cause; null to save none
     * @param options the options that repeat a seed, each after a blank
     */
    Failures(CommandLine command, @Nullable Path folder, String options) {
        this.command = command;
        this.folder = folder;
        this.options = options;
    }

    /**
     * Adds a failed run. The first run with a given cause is saved immediately; if it is not saved, its report is
     * printed.
     */
    void add(Run run) {
        groups.computeIfAbsent(Cause.of(run.result().violations().get(0)), cause -> newGroup(cause, run)).seeds()
                .add(run.result().seed());
    }

    private Group newGroup(String cause, Run run) {
        SeedResult result = run.result();
        PrintWriter err = command.getErr();
        SavedPlan saved = null;
        if (folder != null && !NOT_SHRUNK.contains(cause)) {
            saved = SavedPlan.create(command, folder, "seed-" + result.seed());
            saved.write(run);
            err.println("  the first " + cause + ", saved in " + saved.file());
        } else {
            err.println("seed " + result.seed() + " " + result.verdict().word() + ":");
            err.println("  settings: " + run.plan().summary());
            Report.print(err, result.violations(), result.timelines());
        }
        err.flush();
        return new Group(new TreeSet<>(), run, saved);
    }

    /** Shrinks the saved plans, each for at most {@code limit}. */
    void shrink(Function<Plan, SeedResult> simulator, Duration limit) {
        for (Group group : groups.values()) {
            if (group.saved() != null) {
                group.saved().shrink(group.first(), simulator, limit.toNanos());
            }
        }
    }

    long seeds() {
        return groups.values().stream().flatMap(group -> group.seeds().stream()).distinct().count();
    }

    /** Prints each cause with its seeds and the next command. */
    void print(PrintWriter to) {
        groups.forEach((cause, group) -> {
            int count = group.seeds().size();
            to.println(cause + (count == 1 ? ": seed " : ": seeds ")
                    + group.seeds().stream().limit(MAX_SEEDS_SHOWN).map(String::valueOf)
                            .collect(Collectors.joining(", "))
                    + (count > MAX_SEEDS_SHOWN ? " and " + (count - MAX_SEEDS_SHOWN) + " more" : ""));
            to.println("  next: " + Launcher.command() + " " + nextCommand(cause, group));
        });
    }

    private String nextCommand(String cause, Group group) {
        if (group.saved() != null) {
            return "replay " + group.saved().file() + " --timeline run.html";
        }
        SeedResult result = group.first().result();
        String again = "sim --seed " + result.seed() + options;
        if (result.verdict() == Verdict.NONDETERMINISTIC) {
            return again + " --twice";
        }
        return NOT_SHRUNK.contains(cause) ? again : again + " --shrink";
    }
}
