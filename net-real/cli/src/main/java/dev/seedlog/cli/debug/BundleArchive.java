package dev.seedlog.cli.debug;

import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Printable;
import dev.seedlog.real.plugin.PluginSecrets;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A debug bundle that is being written. A part that cannot be collected is listed in the summary, and does not affect
 * the other parts. Methods throw {@link UncheckedIOException} if the archive itself cannot be written.
 */
final class BundleArchive implements AutoCloseable {

    /** A step that adds files. */
    interface Part {

        void run() throws IOException;
    }

    /** Limits what a faulty node can make the command buffer. */
    private static final int MAX_FILE_BYTES = 32 * 1024 * 1024;

    private final ZipOutputStream zip;
    private final Consumer<String> printer;
    private final Instant start = Instant.now();
    private final List<String> missing = new ArrayList<>();

    BundleArchive(OutputStream out, Consumer<String> printer) {
        this.zip = new ZipOutputStream(new BufferedOutputStream(out));
        this.printer = printer;
    }

    void collect(String what, Part part) {
        try {
            part.run();
        } catch (IOException e) {
            addMissing(what, e.toString());
        } catch (CommandFailure e) {
            if (e.kind() == CommandFailure.Kind.INTERRUPTED) {
                addMissing(what, "interrupted");
                throw e;
            }
            // An error in the client properties may quote their content.
            boolean isPrivate = e.kind() == CommandFailure.Kind.USAGE;
            addMissing(what, isPrivate ? "the connection options are invalid" : String.valueOf(e.getMessage()));
            if (isPrivate) {
                printer.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    void addMissing(String what, String reason) {
        missing.add(what + ": " + reason);
        printer.accept("did not collect " + what + ": " + reason);
    }

    /** Adds a report, after hiding anything that has the form of a credential. */
    void add(String name, Supplier<Printable> report) {
        collect(name,
                () -> write(name, PluginSecrets.redact(report.get().text(false)).getBytes(StandardCharsets.UTF_8)));
    }

    /** Adds a file that a node has written. Throws IOException if the stream cannot be read. */
    void copy(String name, InputStream in) throws IOException {
        write(name, in.readNBytes(MAX_FILE_BYTES));
        if (in.read() >= 0) {
            addMissing("the end of " + name, "the file is too large");
        }
    }

    private void write(String name, byte[] content) {
        try {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        add("summary.txt", () -> new ObjectDescription().field("COLLECTED BY", new BuildVersion().getVersion()[0])
                .field("FROM", start.toString()).field("TO", Instant.now().toString())
                .field("START WITH", "status.txt; node-*/warnings.txt also covers certificates, memory and peers")
                .sentences("NOT COLLECTED", missing));
        try {
            zip.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
