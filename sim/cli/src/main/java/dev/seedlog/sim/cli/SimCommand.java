package dev.seedlog.sim.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.LateInit;
import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.Launcher;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.RarePaths;
import dev.seedlog.sim.replay.BadPlanException;
import dev.seedlog.sim.replay.OpenSeeds;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.ReportJson;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.RunGuard;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRange;
import dev.seedlog.sim.run.SeedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Implements {@code seedlog sim}, which runs one deterministic simulation for each selected seed. */
@Command(name = "sim", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Runs a deterministic simulation of a cluster with fault injection.", "",
            "The seed determines the nodes, their settings, the client workload and the faults: process kills,"
                    + " power cuts, network partitions and disk failures. The command then checks that no"
                    + " acknowledged record was lost and that the cluster recovers.",
            "",
            "Each seed prints one line: seed, verdict, virtual time, event count, and a hash of all events. The"
                    + " same seed always produces the same hash. A seed range ends with the overall verdict, the"
                    + " failing seeds grouped by cause, and a suggested next command."},
        footer = {"Each violation is printed as a summary line, followed by a timeline of the affected partition,"
                + " group or metadata quorum: leader and ISR changes, restarts, truncations and faults, in virtual"
                + " time. To see the node logs for a single seed, set SEEDLOG_LOG_LEVEL to info or debug.",
            "",
            "Exit status: 0 no violation, 1 a violation, 2 usage error, 3 the cluster did not recover after all"
                    + " faults had ended, 4 the second run of a seed differed, 5 the simulator itself failed."})
@Examples({"seedlog sim --seeds 1..20", "seedlog sim --seed 2 --timeline run.html"})
final class SimCommand implements Callable<Integer> {

    private static final double NANOS_PER_SECOND = 1e9;

    private final @Nullable LongFunction<SeedResult> runner;
    private final Function<Plan, SeedResult> simulator;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = "--seed", paramLabel = "N", description = "The seed to run.")
    private @Nullable String seed;

    @Option(names = "--seeds", paramLabel = "A..B", description = "The range of seeds to run, inclusive.")
    private @Nullable String seeds;

    @Option(names = "--for", paramLabel = "TIME",
            description = "Runs seeds for this long, such as 30s, 5m or 2h, starting at --seed or at a random"
                    + " seed. Prints only failing seeds, and saves and shrinks the first failure for each cause.")
    private @Nullable String duration;

    @Option(names = "--focus", paramLabel = "NAME", converter = FocusConverter.class,
            description = "Concentrates all seeds on one area: ${COMPLETION-CANDIDATES}. By default, each seed"
                    + " chooses its own focus.")
    private @Nullable Focus focus;

    @Option(names = "--search", paramLabel = "FOLDER",
            description = "With --for, runs a resumable search at low priority on a private build of the current"
                    + " commit. Saves every failure and the totals per commit in this directory.")
    private @Nullable Path searchFolder;

    @Option(names = "--shrink-for", paramLabel = "TIME",
            description = "With --for, the time limit for shrinking each failure (default: 2m).")
    private String shrinkFor = "2m";

    @Option(names = "--save-in", paramLabel = "FOLDER",
            description = "The directory where --for saves failing plans (default: the current directory). No file"
                    + " is overwritten.")
    private Path saveFolder = Path.of("");

    @Option(names = "--counters", description = "Also prints the simulation speed, each focus's share of the CPU"
            + " time, and the counts of operations, faults, checked situations and rare code paths. With --seed, lists"
            + " each fault that was skipped or had no effect.")
    private boolean counters;

    @Option(names = {"-j", "--jobs"}, paramLabel = "J", defaultValue = "1",
            description = "The number of seeds to run in parallel (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(names = "--trace", paramLabel = "FILE",
            description = "Writes every event of the run to this file. Requires --seed.")
    private @Nullable Path traceFile;

    @Option(names = "--history", paramLabel = "FILE",
            description = "Writes the client operation history, which 'check' can verify. Requires --seed.")
    private @Nullable Path historyFile;

    @Option(names = "--compare-trace", paramLabel = "FILE",
            description = "Compares every event of the run with a file written by --trace. Requires --seed.")
    private @Nullable Path comparedFile;

    @Option(names = "--stop-at-first", description = "Stops at the first seed with a violation.")
    private boolean stopAtFirst;

    @Option(names = "--json",
            description = "Prints only JSON: one line per seed, with the violations and their timelines.")
    private boolean json;

    @Option(names = "--without", paramLabel = "FAULT", split = ",", completionCandidates = FaultIds.OfSim.class,
            description = "Disables this kind of fault; repeatable.")
    private List<String> withoutIds = List.of();

    @Option(names = "--windows-disks",
            description = "Applies Windows' restrictions on renaming and deleting open files to the simulated disks.")
    private boolean windowsDisks;

    @Option(names = "--twice",
            description = "Runs all seeds a second time and compares the hashes.")
    private boolean twice;

    @Option(names = "--verify-determinism", description = "Runs one seed in 50 twice and compares the hashes.")
    private boolean verifyDeterminism;

    @Option(names = "--require-coverage", description = "Exits with status 1 if a kind of fault, a checked situation"
            + " or an expected rare code path never occurred. Full coverage takes several hundred seeds"
            + " with --focus everything.")
    private boolean requireCoverage;

    @Option(names = "--skip-open", paramLabel = "FOLDER", description = "Skips known failures: seeds whose only"
            + " violation matches the plan seed-N.edn in this directory. Safety violations are never skipped.")
    private @Nullable Path openFolder;

    private @Nullable SeedSearch search;
    private OpenSeeds open = OpenSeeds.NONE;
    @LateInit
    private Duration shrinkLimit;
    @LateInit
    private Failures failures;
    @LateInit
    private RunProgress firstRun;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    /** Picocli's own error message would list every focus twice. */
    static final class FocusConverter implements ITypeConverter<Focus> {
        @Override
        public Focus convert(String name) {
            return Stream.of(Focus.values()).filter(each -> each.toString().equals(name)).findFirst().orElseThrow(
                    () -> new TypeConversionException("'" + name + "' is not one of " + List.of(Focus.values())));
        }
    }

    SimCommand() {
        this(null);
    }

    /** Creates the command with another runner, for tests; null for the normal one. */
    SimCommand(@Nullable LongFunction<SeedResult> runner) {
        this(runner, RunGuard::runAlone);
    }

    /** Also replaces the simulator that shrinks. */
    SimCommand(@Nullable LongFunction<SeedResult> runner, Function<Plan, SeedResult> simulator) {
        this.runner = runner;
        this.simulator = simulator;
    }

    @Override
    public Integer call() {
        SeedChoice choice = choice();
        return searchFolder == null ? run(choice) : resumeSearch(searchFolder, choice);
    }

    private int resumeSearch(Path folder, SeedChoice fresh) {
        PrintWriter out = spec.commandLine().getOut();
        try (SeedSearch opened = SeedSearch.open(folder, BuildVersion.commit())) {
            search = opened;
            saveFolder = opened.directory();
            long first = opened.nextSeed().orElse(fresh.first());
            opened.printTotals(out);
            out.println("searching from seed " + first + "; results are saved in " + saveFolder);
            out.flush();
            int status = run(new SeedChoice(first, fresh.last(), fresh.limit()));
            opened.printTotals(out);
            return status;
        } catch (IOException | UncheckedIOException e) {
            throw usage("--search " + folder + ": " + (e.getClass() == IOException.class ? e.getMessage() : e));
        }
    }

    private int run(SeedChoice choice) {
        failures = new Failures(spec.commandLine(), duration == null || json ? null : saveFolder,
                (withoutIds.isEmpty() ? "" : " --without " + String.join(",", withoutIds))
                        + (focus == null ? "" : " --focus " + focus)
                        + (windowsDisks ? " --windows-disks" : ""));
        firstRun = new RunProgress(planOf(choice.first()));
        RunOptions options =
                new RunOptions(without(), null).observedBy(choice.single() ? firstRun : VirtualTimeLog::install);
        if (openFolder != null) {
            open = readOpenSeeds(openFolder);
        }
        try {
            AgronaAccess.verify();
        } catch (IllegalStateException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
        if (historyFile != null) {
            options = options.recordedBy(new HistoryFile(spec, historyFile)::write);
        }
        return run(choice, options);
    }

    private OpenSeeds readOpenSeeds(Path folder) {
        try {
            return OpenSeeds.read(folder);
        } catch (BadPlanException e) {
            throw usage("--skip-open: " + e.getMessage());
        } catch (IOException e) {
            throw usage("--skip-open " + folder + ": failed to read the directory (" + e + ")");
        }
    }

    private int run(SeedChoice choice, RunOptions options) {
        if (traceFile != null) {
            return trace(choice, options);
        }
        if (comparedFile != null) {
            return compare(choice, options);
        }
        return run(choice, runner != null ? runner : recordingFirst(options));
    }

    /** Passes the trace and the history of the first run only. A second run of the seed checks determinism. */
    private LongFunction<SeedResult> recordingFirst(RunOptions options) {
        AtomicBoolean recorded = new AtomicBoolean();
        RunOptions others = new RunOptions(options.without(), null).observedBy(VirtualTimeLog::install);
        return one -> SeedRun.run(planOf(one), new SeedlogNodes(), recorded.getAndSet(true) ? others : options);
    }

    private int trace(SeedChoice choice, RunOptions options) {
        try (TraceFile.Writer writer =
                new TraceFile.Writer(requireNonNull(traceFile), choice.first(), options.without())) {
            return run(choice, recordingFirst(options.tracedBy(writer)));
        } catch (IOException e) {
            throw usage("--trace " + traceFile + ": failed to write the file (" + e + ")");
        }
    }

    private int compare(SeedChoice choice, RunOptions options) {
        try (var comparison =
                new TraceFile.Comparison(requireNonNull(comparedFile), choice.first(), options.without())) {
            int status = run(choice, recordingFirst(options.tracedBy(comparison)));
            String difference = comparison.difference();
            if (difference != null) {
                spec.commandLine().getErr().println(difference);
                return Math.max(status, Verdict.NONDETERMINISTIC.exitStatus());
            }
            return status;
        } catch (IllegalArgumentException e) {
            throw usage("--compare-trace: " + e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            throw usage("--compare-trace " + comparedFile + ": failed to read the file (" + e + ")");
        }
    }

    private int run(SeedChoice choice, LongFunction<SeedResult> run) {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        long begin = System.nanoTime();
        long limitNanos = choice.limit() == null ? Long.MAX_VALUE : choice.limit().toNanos();
        SeedRange all = new SeedRange(choice.first(), choice.last(), jobs, verifyDeterminism,
                () -> System.nanoTime() - begin >= limitNanos);
        if (stopAtFirst) {
            all.stopAtFirstBad();
        }
        List<SeedResult> first = new ArrayList<>();
        RunTable table = new RunTable(out, "seed " + (choice.limit() == null ? choice.last() : choice.first()));
        runWithProgress(choice, all, one -> open.evaluate(run.apply(one)), result -> {
            if (twice) {
                first.add(result);
            }
            Run finished = runOf(result);
            if (search != null) {
                search.record(finished);
            }
            print(choice, table, finished);
        });
        int status = all.exitStatus();
        if (twice) {
            status = Math.max(status, runAgain(choice, run, first));
        }
        double wallSeconds = (System.nanoTime() - begin) / NANOS_PER_SECOND;
        failures.shrink(simulator, shrinkLimit);
        List<String> untried = requireCoverage ? untried(all.totals()) : List.of();
        if (!untried.isEmpty()) {
            err.println("not covered by any of these seeds: " + String.join(", ", untried));
            status = Math.max(status, ExitStatus.VIOLATION);
        }
        if (!json) {
            sumUp(choice, all, untried.isEmpty(), wallSeconds);
        }
        out.flush();
        err.flush();
        return status;
    }

    private Run runOf(SeedResult result) {
        return new Run(planOf(result.seed()), result);
    }

    private Focus focusOf(long planSeed) {
        return focus == null ? Focus.of(planSeed) : focus;
    }

    private Plan planOf(long planSeed) {
        Plan plan = PlanGenerator.generate(planSeed, focusOf(planSeed)).without(without());
        return windowsDisks ? plan.withSettings(plan.settings().withWorld(plan.settings().world().withWindowsDisks()))
                : plan;
    }

    private void print(SeedChoice choice, RunTable table, Run run) {
        PrintWriter out = spec.commandLine().getOut();
        SeedResult result = run.result();
        if (json) {
            out.println(ReportJson.of(result, run.plan().summary()));
        } else if (choice.limit() == null || result.verdict() != Verdict.OK) {
            table.print("seed " + result.seed(), result);
        }
        if (!json && choice.single() && !result.missedFaults().isEmpty()) {
            if (counters) {
                table.printMissedFaults(run);
            } else {
                out.println(RunTable.countMissedFaults(run) + "; --counters lists them");
            }
        }
        out.flush();
        if (result.verdict() == Verdict.SKIPPED) {
            spec.commandLine().getErr().println(open.reason(result.seed()));
        }
        if (!json && result.verdict().isFailure() && !plans.shrinks()) {
            failures.add(run);
        }
        plans.apply(run, simulator, "seed-" + result.seed());
    }

    /** The required coverage that is missing. With --without, no rare path or situation is required. */
    private List<String> untried(Totals totals) {
        List<String> untried = new ArrayList<>(totals.zeros());
        untried.removeAll(withoutIds);
        if (withoutIds.isEmpty()) {
            totals.unreachedSituations().forEach(situation -> untried.add(situation.describe()));
            untried.addAll(RarePaths.ofThisBuild().neverThoughExpected(totals.paths(), totals.probes()));
        }
        return untried;
    }

    /** Runs the seeds. The progress line of a single one ends with its run, because shrinking has its own. */
    private void runWithProgress(SeedChoice choice, SeedRange range, LongFunction<SeedResult> run,
            Consumer<SeedResult> print) {
        if (choice.single()) {
            List<SeedResult> results = new ArrayList<>();
            try (ProgressLine progress = ProgressLine.start(spec.commandLine().getErr(), firstRun::status)) {
                range.run(run, results::add);
            }
            results.forEach(print);
            return;
        }
        long beganNanos = System.nanoTime();
        AtomicInteger done = new AtomicInteger();
        AtomicInteger bad = new AtomicInteger();
        try (ProgressLine progress = ProgressLine.start(spec.commandLine().getErr(), () -> new ProgressLine.Status(
                choice.partDone(done.get(), System.nanoTime() - beganNanos), "seeds: " + done + ", failed: " + bad))) {
            range.run(run, result -> {
                done.set(range.seeds());
                bad.set(range.bad().size());
                progress.printAbove(() -> print.accept(result));
            });
        }
    }

    /** Runs the same seeds again in this JVM, and compares the hashes. */
    private int runAgain(SeedChoice choice, LongFunction<SeedResult> run, List<SeedResult> first) {
        SeedChoice same = new SeedChoice(choice.first(), first.getLast().seed(), null);
        SeedRange again = new SeedRange(same.first(), same.last(), jobs, false);
        LongFunction<SeedResult> compare =
                seed -> SeedRange.compared(first.get((int) (seed - choice.first())), run.apply(seed));
        runWithProgress(same, again, compare, result -> {
            if (result.verdict() == Verdict.NONDETERMINISTIC) {
                failures.add(runOf(result));
            }
        });
        return again.exitStatus();
    }

    private void sumUp(SeedChoice choice, SeedRange all, boolean isCovered, double wallSeconds) {
        PrintWriter out = spec.commandLine().getOut();
        if (counters) {
            CounterReport.print(out, all, this::focusOf);
        }
        if (choice.single()) {
            failures.print(spec.commandLine().getErr());
            return;
        }
        long bad = failures.seeds();
        String verdict = isCovered ? "OK" : "FAILED for lack of coverage";
        out.printf(Locale.ROOT, "%n%s: %d seeds (%d..%d), %d failed, in %.1f s%n", bad > 0 ? "FAILED" : verdict,
                all.seeds(), choice.first(), choice.first() + all.seeds() - 1, bad, wallSeconds);
        failures.print(out);
        if (bad == 0 && choice.limit() == null) {
            out.println("  next: " + Launcher.command() + " sim --for 5m");
        }
    }

    private SeedChoice choice() {
        if (searchFolder != null) {
            validateSearch();
        }
        SeedChoice choice;
        try {
            choice = SeedChoice.of(seed, seeds, duration);
            shrinkLimit = SeedChoice.duration("--shrink-for", shrinkFor);
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
        if (jobs < 1) {
            throw usage("--jobs " + jobs + " is not a positive number");
        }
        if (!choice.single() && traceFile != null) {
            throw usage("--trace needs --seed");
        }
        if (!choice.single() && historyFile != null) {
            throw usage("--history needs --seed");
        }
        if (!choice.single() && comparedFile != null) {
            throw usage("--compare-trace needs --seed");
        }
        if (!choice.single() && plans.isGiven()) {
            throw usage("--plan, --shrink, --java and --timeline need --seed");
        }
        if (duration != null && !json && searchFolder == null
                && !(Files.isDirectory(saveFolder) && Files.isWritable(saveFolder))) {
            throw usage(
                    "failing plans cannot be saved in " + saveFolder.toAbsolutePath()
                            + "; set --save-in to a writable directory");
        }
        plans.validate();
        if (traceFile != null && comparedFile != null) {
            throw usage("--trace and --compare-trace are mutually exclusive");
        }
        return choice;
    }

    /** The totals of a search are only comparable if it always runs fresh seeds with the same options. */
    private void validateSearch() {
        if (duration == null) {
            throw usage("--search needs --for");
        }
        for (String option : List.of("--seed", "--seeds", "--save-in", "--without", "--skip-open", "--twice",
                "--json", "--windows-disks", "--focus")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw usage("--search cannot be combined with " + option);
            }
        }
    }

    private Set<FaultKind> without() {
        EnumSet<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (String id : withoutIds) {
            FaultKind kind = FaultKind.of(id);
            if (kind == null) {
                throw usage(new FaultIds.OfSim().describeUnknown(id));
            }
            kinds.add(kind);
        }
        return kinds;
    }

    private ParameterException usage(String what) {
        return new ParameterException(spec.commandLine(), what);
    }
}
