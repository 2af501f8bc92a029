package dev.seedlog.sim.cli;

import dev.seedlog.sim.replay.Cause;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.SeedResult;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The saved results of {@code sim --search}, which let a search stop at any time and resume later.
 *
 * <p>A seed only reproduces on the commit that ran it, so each commit has its own directory. The file {@code seeds.tsv}
 * in that directory has one line per finished seed: the seed, {@code ok} or the {@link Cause} of the failure, and the
 * milliseconds of CPU time that the process has used since the previous line, separated by tabs. The plan of a failed
 * seed is saved before its line is appended. A seed without a complete line runs again.
 */
final class SeedSearch implements Closeable {

    /** The launcher abbreviates commits to the same length. */
    private static final int COMMIT_LENGTH = 12;
    private static final String RESULTS = "seeds.tsv";
    private static final String OK = "ok";
    private static final double MILLIS_PER_HOUR = Duration.ofHours(1).toMillis();
    private static final Pattern LINE = Pattern.compile("(\\d{1,18})\t([^\t]+)(?:\t(\\d{1,18}))?");

    private final Path directory;
    private final FileChannel lock;
    /** The CPU time of this process when the previous seed was recorded. */
    private long recordedCpuMs;

    private record Outcome(long seed, String cause, long cpuMs) {
    }

    private SeedSearch(Path directory, FileChannel lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /**
     * Opens or creates the results of a commit.
     *
     * @throws IOException if the directory is not writable, or another process is using it
     */
    static SeedSearch open(Path root, String commit) throws IOException {
        Path directory = root.resolve(commit.substring(0, Math.min(commit.length(), COMMIT_LENGTH)));
        Files.createDirectories(directory);
        var lock = FileChannel.open(directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new IOException("another search is running in " + directory + "; use --jobs for more cores");
            }
            Path file = directory.resolve(RESULTS);
            try (var results = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                results.truncate(readCompleteLines(file).length());
            }
            return new SeedSearch(directory, lock);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** The directory of this commit. */
    Path directory() {
        return directory;
    }

    /** The seed at which to resume; empty if no seed has run on this commit. */
    OptionalLong nextSeed() throws IOException {
        return read(directory.resolve(RESULTS)).stream().mapToLong(outcome -> outcome.seed() + 1).max();
    }

    /** Records a finished seed. Seeds must be recorded in ascending order. */
    void record(Run run) {
        SeedResult result = run.result();
        try {
            String cause = OK;
            if (result.verdict().isFailure()) {
                cause = Cause.of(result.violations().get(0));
                PlanFile.of(run).write(directory.resolve("seed-" + result.seed() + ".edn"));
            }
            long cpuMs = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
            Files.writeString(directory.resolve(RESULTS),
                    result.seed() + "\t" + cause + "\t" + (cpuMs - recordedCpuMs) + "\n", StandardOpenOption.APPEND);
            recordedCpuMs = cpuMs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prints the totals and failed seeds of every commit, with the most recently searched commit last. */
    void printTotals(PrintWriter out) throws IOException {
        List<Path> files;
        try (Stream<Path> commits = Files.list(directory.resolve(".."))) {
            files = commits.map(commit -> commit.resolve(RESULTS)).filter(Files::isRegularFile)
                    .sorted(Comparator.comparingLong(file -> file.toFile().lastModified())).toList();
        }
        for (Path file : files) {
            List<Outcome> outcomes = read(file.normalize());
            Map<String, List<String>> failures = new TreeMap<>();
            outcomes.stream().filter(outcome -> !outcome.cause().equals(OK)).forEach(outcome -> failures
                    .computeIfAbsent(outcome.cause(), cause -> new ArrayList<>()).add(String.valueOf(outcome.seed())));
            int failed = failures.values().stream().mapToInt(List::size).sum();
            double cpuHours = outcomes.stream().mapToLong(Outcome::cpuMs).sum() / MILLIS_PER_HOUR;
            out.printf(Locale.ROOT, "commit %s: %,d seeds in total, %,d failed%s%n",
                    file.getName(file.getNameCount() - 2), outcomes.size(), failed, cpuHours == 0 ? ""
                            : String.format(Locale.ROOT, ", in %.2f CPU hours (%.1f failures per CPU hour)", cpuHours,
                                    failed / cpuHours));
            failures.forEach((cause, seeds) -> out.println("  " + cause + ": " + String.join(", ", seeds)));
        }
        out.flush();
    }

    private static List<Outcome> read(Path file) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (String line : readCompleteLines(file).lines().toList()) {
            Matcher fields = LINE.matcher(line);
            if (!fields.matches()) {
                throw new IOException(file + ", line " + (outcomes.size() + 1) + ": expected a seed and a result");
            }
            outcomes.add(new Outcome(Long.parseLong(fields.group(1)), fields.group(2),
                    fields.group(3) == null ? 0 : Long.parseLong(fields.group(3))));
        }
        return outcomes;
    }

    /** Reads one character per byte, so that the length of the result is a file position. */
    private static String readCompleteLines(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.substring(0, text.lastIndexOf('\n') + 1);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
