package dev.seedlog.sim.driver;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;

/** The file that collects the standard output and standard error of a node's successive processes. */
final class NodeLogFile {

    private static final int TAIL_BYTES = 16_384;
    private static final int TAIL_LINES = 15;

    private final Path file;
    /** The file position of the first line that has not been searched yet. */
    private long position;

    NodeLogFile(Path file) {
        this.file = file;
    }

    /** Writes a heading and starts a process. Later searches ignore the output of earlier processes. */
    Process start(String heading, List<String> command) throws IOException {
        Files.writeString(file, "--- " + heading + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        position = Files.size(file);
        return ChildProcesses.start(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(file.toFile())));
    }

    /** Searches the lines that were completed since the previous search. */
    boolean findInNewLines(Pattern pattern) {
        String text = readFrom(position, StandardCharsets.ISO_8859_1);
        int completeBytes = text.lastIndexOf('\n') + 1;
        position += completeBytes;
        return text.substring(0, completeBytes).lines().anyMatch(pattern.asPredicate());
    }

    String tail() {
        long start = Math.max(0, file.toFile().length() - TAIL_BYTES);
        List<String> lines = readFrom(start, StandardCharsets.UTF_8).lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }

    private String readFrom(long start, Charset charset) {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(start);
            return new String(in.readAllBytes(), charset);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to read " + file, e);
        }
    }
}
