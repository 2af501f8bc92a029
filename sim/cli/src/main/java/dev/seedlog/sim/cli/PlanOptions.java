package dev.seedlog.sim.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.sim.page.RunRecording;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.JavaScenario;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.SeedResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code sim} and {@code replay} options for saving a run's plan, shrinking it, and writing the timeline viewer.
 */
final class PlanOptions {

    private static final String JAVA = ".java";

    @Spec(Spec.Target.MIXEE)
    @LateInit
    private CommandSpec spec;

    @Option(names = "--plan", paramLabel = "FILE",
            description = "Writes the run's plan (nodes, settings, clients and faults) to a file that 'replay' can"
                    + " run.")
    private @Nullable Path planFile;

    @Option(names = "--shrink", description = "Shrinks a failing run to the parts needed to reproduce the"
            + " violation, and prints the result. The smallest plan so far is always saved, even after Ctrl-C.")
    private boolean shrink;

    @Option(names = "--java", paramLabel = "FILE.java", description = "Writes the plan as a JUnit test.")
    private @Nullable Path javaFile;

    @Mixin
    private final TimelineOption page = new TimelineOption();

    /** Whether one of the options is given. Each needs a single run. */
    boolean isGiven() {
        return planFile != null || shrink || javaFile != null || page.isGiven();
    }

    /** Whether a failing run is shrunk. The report of the shrunk run then replaces its own. */
    boolean shrinks() {
        return shrink;
    }

    /** Rejects a wrong option before the run, so that a long one is not in vain. */
    void validate() {
        page.validate();
        if (javaFile != null && !SourceVersion.isName(className(javaFile))) {
            throw usage("--java " + javaFile + ": name the file after its class, such as LostWriteTest.java");
        }
        for (Path file : new @Nullable Path[] {planFile, javaFile}) {
            if (file != null
                    && (Files.isDirectory(file) || !Files.isWritable(file.toAbsolutePath().resolveSibling("")))) {
                throw usage(file + " cannot be written");
            }
        }
    }

    /**
     * Does what the options ask for.
     *
     * @param simulator runs smaller plans
     * @param name the file name prefix for a shrunk plan if {@code --plan} is not given
     */
    void apply(Run run, Function<Plan, SeedResult> simulator, String name) {
        Run kept = run;
        SavedPlan named = planFile == null ? null : SavedPlan.named(spec.commandLine(), planFile);
        if (shrink && run.firstViolation().isEmpty()) {
            spec.commandLine().getErr().println("There is nothing to shrink: the run has no violation.");
        } else if (shrink) {
            SavedPlan file = named != null ? named : SavedPlan.create(spec.commandLine(), Path.of(""), name);
            kept = file.shrink(run, simulator, Long.MAX_VALUE);
        }
        if (named != null) {
            named.write(kept);
        }
        if (javaFile != null) {
            try {
                Files.writeString(javaFile, JavaScenario.of(kept, className(javaFile)));
            } catch (IOException e) {
                throw usage(javaFile + " cannot be written (" + e + ")");
            }
        }
        Run shown = kept;
        page.write(() -> RunRecording.pageOf(shown == run ? name : name + ", shrunk", shown));
    }

    private static String className(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(JAVA) && name.indexOf('.') == name.length() - JAVA.length()
                ? name.substring(0, name.indexOf('.')) : "";
    }

    private ParameterException usage(String what) {
        return new ParameterException(spec.commandLine(), what);
    }
}
