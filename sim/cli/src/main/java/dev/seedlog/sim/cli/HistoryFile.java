package dev.seedlog.sim.cli;

import dev.seedlog.histories.Op;
import dev.seedlog.histories.edn.HistoryWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * The output file for {@code --history}. The file is opened before the run, so that an unwritable path does not waste a
 * long run.
 */
final class HistoryFile {

    private final CommandSpec spec;
    private final @Nullable Path file;
    private final OutputStream out;

    /**
     * @param file the path, or null to write no history
     * @throws ParameterException if the file cannot be written
     */
    HistoryFile(CommandSpec spec, @Nullable Path file) {
        this.spec = spec;
        this.file = file;
        try {
            this.out = file == null ? OutputStream.nullOutputStream() : Files.newOutputStream(file);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Writes a history and closes the file. */
    void write(List<Op> history) {
        try (HistoryWriter writer = new HistoryWriter(out)) {
            history.forEach(writer::accept);
        } catch (IOException | UncheckedIOException e) {
            throw unwritable(e);
        }
    }

    private ParameterException unwritable(Exception cause) {
        return new ParameterException(spec.commandLine(), "--history " + file + ": failed to write the file (" + cause
                + ")");
    }
}
