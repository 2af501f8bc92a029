package dev.seedlog.sim.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.replay.BadPlanException;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Replay;
import dev.seedlog.sim.replay.Story;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.RunGuard;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs the plan of a file in the simulator. */
@Command(name = "replay", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Runs a plan that 'sim --plan' or '--shrink' has written.", "",
            "With the same code, the run has the same hash. After a change of the code or the plan, the command says "
                    + "whether the violation is still there."},
        footer = "Exit status: as for 'sim'.")
@Examples("seedlog replay seed-4.shrunk.edn")
final class ReplayCommand implements Callable<Integer> {

    private final Function<Plan, SeedResult> simulator;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The plan.")
    @LateInit
    private Path file;

    @Option(names = "--noise-seeds", paramLabel = "N", defaultValue = "20", description = "The number of timings to "
            + "try before a violation counts as gone (default: ${DEFAULT-VALUE}).")
    private int noiseSeeds;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    ReplayCommand() {
        this(RunGuard::runAlone);
    }

    /** Creates the command with another simulator, for tests. */
    ReplayCommand(Function<Plan, SeedResult> simulator) {
        this.simulator = simulator;
    }

    @Override
    public Integer call() {
        if (noiseSeeds < 1) {
            throw usage("--noise-seeds " + noiseSeeds + " is not a positive number");
        }
        plans.validate();
        Replay replay = Replay.of(read(), simulator, noiseSeeds);
        SeedResult result = replay.run().result();
        PrintWriter out = spec.commandLine().getOut();
        out.println("plan " + file + " " + Report.outcome(result));
        out.println(replay.conclusion());
        out.flush();
        if (result.verdict() != Verdict.OK && !plans.shrinks()) {
            Story.print(spec.commandLine().getErr(), replay.run());
        }
        plans.apply(replay.run(), simulator, String.valueOf(file.getFileName()).replaceFirst("\\.edn$", ""));
        return result.verdict().exitStatus();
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
