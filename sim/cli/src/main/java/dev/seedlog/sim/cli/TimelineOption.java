package dev.seedlog.sim.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.sim.page.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code --timeline} option, which writes a web page with the timeline of a simulation run or an operation history.
 */
final class TimelineOption {

    /** Builds the timeline viewer. Called only if the option is given. */
    @FunctionalInterface
    interface Source {
        Page page() throws IOException;
    }

    @Spec(Spec.Target.MIXEE)
    @LateInit
    private CommandSpec spec;

    @Option(names = "--timeline", paramLabel = "FILE.html",
            description = "Writes an interactive HTML timeline with a lane for each node and client. The file"
                    + " works offline.")
    private @Nullable Path file;

    boolean isGiven() {
        return file != null;
    }

    /** Rejects a wrong file before the run, so that a long one is not in vain. */
    void validate() {
        if (file != null && (Files.isDirectory(file) || !Files.isWritable(file.toAbsolutePath().resolveSibling("")))) {
            throw new ParameterException(spec.commandLine(), "--timeline " + file + ": the file is not writable");
        }
    }

    /** Writes the timeline viewer, if the option is given. */
    void write(Source source) {
        if (file != null) {
            try {
                source.page().write(file);
            } catch (IOException e) {
                throw new ParameterException(spec.commandLine(),
                        "--timeline " + file + ": failed to write the file (" + e
                                + ")");
            }
        }
    }
}
