package dev.seedlog.sim.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.BadPlanException;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Replay;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.RunSummary;
import dev.seedlog.sim.report.ReportJson;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.RunGuard;
import dev.seedlog.sim.run.RunOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code replay} command, which runs a saved plan in the simulator. */
@Command(name = "replay", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Runs a simulation plan, saved by 'sim' or written by hand.", "",
            "Every key has a default, so this is a complete plan: {:faults [\"kill node 2 at 12s for 300ms\"]}."
                    + " Faults that were skipped or had no effect are listed with the reason.",
            "",
            "The same code and plan produce the same trace hash. If either has changed, the command reports"
                    + " whether the violation still occurs."},
        footer = "Exit status: as for 'sim'.")
@Examples("seedlog replay seed-4.shrunk.edn")
final class ReplayCommand implements Callable<Integer> {

    private final BiFunction<Plan, RunOptions, SeedResult> simulator;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The plan file to run.")
    @LateInit
    private Path file;

    @Option(names = "--noise-seeds", paramLabel = "N", defaultValue = "20",
            description = "The number of noise seeds (random timing variations) to try before a violation is"
                    + " reported as gone (default: ${DEFAULT-VALUE}).")
    private int noiseSeeds;

    @Option(names = "--trace", paramLabel = "FILE", description = "Writes every event of the run to this file.")
    private @Nullable Path traceFile;

    @Option(names = "--history", paramLabel = "FILE",
            description = "Writes the client operation history, which 'check' can verify.")
    private @Nullable Path historyFile;

    @Option(names = "--json",
            description = "Prints one JSON object in the same format as 'sim'. The seed field holds the noise seed.")
    private boolean json;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    ReplayCommand() {
        this(RunGuard::runAlone);
    }

    /** Creates the command with another simulator, for tests. */
    ReplayCommand(BiFunction<Plan, RunOptions, SeedResult> simulator) {
        this.simulator = simulator;
    }

    @Override
    public Integer call() {
        if (noiseSeeds < 1) {
            throw usage("--noise-seeds " + noiseSeeds + " is not a positive number");
        }
        plans.validate();
        PlanFile saved = read();
        RunOptions recording = RunOptions.USUAL.recordedBy(new HistoryFile(spec, historyFile)::write);
        Replay replay = Replay.of(saved, plan -> runWithProgress(plan, RunOptions.USUAL), noiseSeeds);
        print(replay);
        if (historyFile != null || traceFile != null) {
            record(replay.run().plan(), recording);
        }
        plans.apply(replay.run(), plan -> simulator.apply(plan, RunOptions.USUAL),
                String.valueOf(file.getFileName()).replaceFirst("\\.edn$", ""));
        return replay.run().result().verdict().exitStatus();
    }

    private SeedResult runWithProgress(Plan plan, RunOptions options) {
        RunProgress progress = new RunProgress(plan);
        try (ProgressLine line = ProgressLine.start(spec.commandLine().getErr(), progress::status)) {
            return simulator.apply(plan, options.observedBy(progress));
        }
    }

    /** Repeats the reported run, because the replay may have tried several noise seeds. */
    private void record(Plan plan, RunOptions options) {
        try (var trace = traceFile == null ? null : new TraceFile.Writer(traceFile, plan.noiseSeed(), Set.of())) {
            runWithProgress(plan, trace == null ? options : options.tracedBy(trace));
        } catch (IOException e) {
            throw usage("--trace " + traceFile + ": failed to write the file (" + e + ")");
        }
    }

    private void print(Replay replay) {
        PrintWriter out = spec.commandLine().getOut();
        Run run = replay.run();
        if (json) {
            out.println(ReportJson.of(run.result(), run.plan().summary()));
            out.flush();
            return;
        }
        RunTable table = new RunTable(out, "plan " + file);
        table.print("plan " + file, run.result());
        if (run.result().verdict() == Verdict.OK) {
            table.printMissedFaults(run);
        } else if (!plans.shrinks()) {
            RunSummary.print(spec.commandLine().getErr(), run);
        }
        out.println(replay.conclusion());
        out.flush();
    }

    private PlanFile read() {
        try {
            return PlanFile.read(file);
        } catch (BadPlanException e) {
            throw usage(file + ": " + e.getMessage());
        } catch (NoSuchFileException e) {
            throw usage(file + ": there is no such file; 'sim --seed N --plan FILE' writes one");
        } catch (IOException e) {
            throw usage(file + ": failed to read the file (" + e + ")");
        }
    }

    private ParameterException usage(String what) {
        return new ParameterException(spec.commandLine(), what);
    }
}
