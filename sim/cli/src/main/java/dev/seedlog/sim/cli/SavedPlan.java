package dev.seedlog.sim.cli;

import dev.seedlog.cli.Launcher;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.PlanSize;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.RunSummary;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.report.SeedResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The file that a command writes a simulation plan to. During shrinking, the file always contains the smallest failing
 * plan found so far.
 */
final class SavedPlan {

    private final CommandLine command;
    private final Path file;
    private @Nullable Run saved;

    private SavedPlan(CommandLine command, Path file) {
        this.command = command;
        this.file = file;
    }

    /** A file that the user has named. */
    static SavedPlan named(CommandLine command, Path file) {
        if (Files.isRegularFile(file)) {
            command.getErr().println("replacing " + file);
            command.getErr().flush();
        }
        return new SavedPlan(command, file);
    }

    /** Creates {@code NAME.shrunk.edn}, or {@code NAME.shrunk-2.edn} and so on if that exists. */
    static SavedPlan create(CommandLine command, Path folder, String name) {
        for (int number = 1;; number++) {
            Path file = folder.resolve(name + ".shrunk" + (number == 1 ? "" : "-" + number) + ".edn");
            try {
                return new SavedPlan(command, Files.createFile(file));
            } catch (FileAlreadyExistsException e) {
                // The next number may be free.
            } catch (IOException e) {
                throw new ParameterException(command, file + " cannot be written (" + e + ")");
            }
        }
    }

    Path file() {
        return file;
    }

    void write(Run run) {
        try {
            if (run != saved) {
                PlanFile.of(run).write(file);
                saved = run;
            }
        } catch (IOException e) {
            throw new ParameterException(command, file + " cannot be written (" + e + ")");
        }
    }

    /** Shrinks a run into this file, and prints a summary. No new run starts after {@code limitNanos}. */
    Run shrink(Run failed, Function<Plan, SeedResult> simulator, long limitNanos) {
        long beganNanos = System.nanoTime();
        BooleanSupplier hasTime = () -> System.nanoTime() - beganNanos < limitNanos;
        PrintWriter err = command.getErr();
        err.println("shrinking " + PlanSize.of(failed.plan()) + " into " + file);
        err.flush();
        int faults = failed.plan().faults().size();
        AtomicReference<ProgressLine.Status> status = new AtomicReference<>(new ProgressLine.Status(0, ""));
        Shrinker shrinker = new Shrinker(failed, simulator, (best, runs) -> {
            write(best);
            PlanSize size = PlanSize.of(best.plan());
            // The number of runs is not known in advance, so the bar shows the faults that are gone.
            status.set(new ProgressLine.Status(1 - size.faults() / (faults + 1.0), runs + " runs: " + size));
            return hasTime.getAsBoolean();
        });
        Run shrunk;
        try (ProgressLine progress = ProgressLine.start(err, status::get)) {
            shrunk = shrinker.shrink();
        }
        write(shrunk);
        err.println("shrunk in " + shrinker.runs() + " runs to " + PlanSize.of(shrunk.plan()) + ":");
        RunSummary.print(err, shrunk);
        err.println("  to run it again: " + Launcher.command() + " replay " + file
                + (hasTime.getAsBoolean() ? "" : " (time limit reached; use --shrink to continue)"));
        err.flush();
        return shrunk;
    }
}
