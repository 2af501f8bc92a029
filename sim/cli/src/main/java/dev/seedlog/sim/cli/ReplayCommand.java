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
        description = {"Runs a plan that 'sim' or you have written.", "",
            "Each part has a default, so this is a whole plan: {:faults [\"kill node 2 at 12s for 300ms\"]}. A fault"
                    + " that was skipped or hit nothing is named, with the reason.",
            "",
            "With the same code, the run has the same hash. After a change of the code or the plan, the command says "
                    + "whether the violation is still there."},
        footer = "Exit status: as for 'sim'.")
@Examples("seedlog replay seed-4.shrunk.edn")
final class ReplayCommand implements Callable<Integer> {

    private final BiFunction<Plan, RunOptions, SeedResult> simulator;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The plan.")
    @LateInit
    private Path file;

    @Option(names = "--noise-seeds", paramLabel = "N", defaultValue = "20", description = "The number of timings to "
            + "try before a violation counts as gone (default: ${DEFAULT-VALUE}).")
    private int noiseSeeds;

    @Option(names = "--trace", paramLabel = "FILE", description = "Writes every event of the run.")
    private @Nullable Path traceFile;

    @Option(names = "--history", paramLabel = "FILE",
            description = "Writes the clients' operations; 'check' checks them.")
    private @Nullable Path historyFile;

    @Option(names = "--json", description = "Prints one JSON object as 'sim' does; its seed is that of the noise.")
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
            throw usage("--trace " + traceFile + ": it cannot be written (" + e + ")");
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
            throw usage(file + ": it cannot be read (" + e + ")");
        }
    }

    private ParameterException usage(String what) {
        return new ParameterException(spec.commandLine(), what);
    }
}
