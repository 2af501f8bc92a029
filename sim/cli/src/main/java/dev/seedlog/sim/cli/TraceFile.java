package dev.seedlog.sim.cli;

import dev.seedlog.sim.plan.FaultKind;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file that stores a simulation run's trace. The file has a header (version, seed and options), then one line per
 * trace entry, and finally the entry count.
 */
final class TraceFile {

    /** The version of the format. */
    static final int VERSION = 2;

    private static final String NAME = "seedlog-trace";
    private static final String END = "end ";

    private TraceFile() {
    }

    private static String header(long seed, Set<FaultKind> without) {
        Set<String> ids = new TreeSet<>();
        without.forEach(kind -> ids.add(kind.id()));
        return NAME + " " + VERSION + " seed=" + seed + " without=" + String.join(",", ids);
    }

    /** Writes a trace. */
    static final class Writer implements Consumer<String>, Closeable {

        private final PrintWriter lines;
        private long entries;

        Writer(Path file, long seed, Set<FaultKind> without) throws IOException {
            lines = new PrintWriter(Files.newBufferedWriter(file, StandardCharsets.UTF_8));
            lines.println(header(seed, without));
        }

        @Override
        public void accept(String line) {
            entries++;
            lines.println(line);
        }

        @Override
        public void close() throws IOException {
            lines.println(END + entries);
            lines.close();
            if (lines.checkError()) {
                throw new IOException("the trace was only partly written");
            }
        }
    }

    /** Compares a run with a trace, and finds the first difference. */
    static final class Comparison implements Consumer<String>, Closeable {

        private final Path file;
        private final BufferedReader lines;
        private long entries;
        private @Nullable String difference;

        /**
         * Opens a trace.
         *
         * @throws IllegalArgumentException if the file is no trace, or one of another version, seed or options
         */
        Comparison(Path file, long seed, Set<FaultKind> without) throws IOException {
            this.file = file;
            this.lines = Files.newBufferedReader(file, StandardCharsets.UTF_8);
            try {
                check(next(), header(seed, without));
            } catch (IllegalArgumentException e) {
                lines.close();
                throw e;
            }
        }

        private void check(@Nullable String found, String expected) {
            String[] words = found == null ? new String[0] : found.split(" ", -1);
            if (words.length < 2 || !words[0].equals(NAME)) {
                throw new IllegalArgumentException(
                        file + " is not a trace file: it does not begin with '" + NAME + "'");
            }
            if (!words[1].equals(String.valueOf(VERSION))) {
                throw new IllegalArgumentException(file + " is a trace of version " + words[1]
                        + "; this build compares version " + VERSION);
            }
            if (!expected.equals(found)) {
                throw new IllegalArgumentException(file + " is the trace of another run: it has '" + found
                        + "', and this run has '" + expected + "'");
            }
        }

        @Override
        public void accept(String line) {
            if (difference == null) {
                entries++;
                String before = next();
                if (!line.equals(before)) {
                    difference = "entry " + entries + " differs: " + file + " has '" + before + "', and now there is '"
                            + line + "'";
                }
            }
        }

        /** Describes the first difference after the run; null if there is none. */
        @Nullable String difference() {
            if (difference == null) {
                String last = next();
                if (last == null) {
                    difference = file + " is truncated: it ends after entry " + entries;
                } else if (!last.equals(END + entries)) {
                    difference =
                            file + " continues after entry " + entries + ", where this run ended, with '" + last + "'";
                }
            }
            return difference;
        }

        private @Nullable String next() {
            try {
                return lines.readLine();
            } catch (MalformedInputException e) {
                throw new IllegalArgumentException(file + " is not a trace file: it is not text", e);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }
}
