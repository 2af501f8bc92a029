package dev.seedlog.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.sim.journal.Highlights;
import dev.seedlog.sim.page.Page;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.simjvm.Frames;
import dev.seedlog.simjvm.agent.Agent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the failure message for a simulated test, and writes the log file and the timeline viewer's HTML file.
 *
 * @param testName the name of the test
 * @param repetition returns the instructions for reproducing a fault plan
 */
record FailureReport(String testName, Function<FaultPlan, String> repetition) {

    private static final int MAX_LINE_CHARACTERS = 170;
    private static final int MAX_REASON_CHARACTERS = 400;

    /** Writes a file. */
    private interface Content {
        void writeTo(Path file) throws IOException;
    }

    Page emptyPage(Outcome failed) {
        String reason = Objects.requireNonNull(failed.failure()).text();
        Violation violation = new Violation("test-failed", cut(reason, MAX_REASON_CHARACTERS),
                new Highlights(failed.journal(), reason).focusNanos().orElse(failed.endNanos()),
                stallsOf(failed));
        return new Page(testName + ", seed " + failed.plan().seed(), "failed",
                repetition.apply(failed.plan()) + " on " + Agent.jdk(), List.of(violation));
    }

    private static List<String> stallsOf(Outcome failed) {
        return failed.diagnosis().stalls().stream().map(line -> cut(line, MAX_LINE_CHARACTERS)).toList();
    }

    private static String headline(Outcome failed) {
        return "Seed " + failed.plan().seed() + " fails at " + Report.seconds(failed.endNanos()) + ": "
                + Objects.requireNonNull(failed.failure()).text().lines().map(line -> cut(line, MAX_REASON_CHARACTERS))
                        .collect(Collectors.joining("\n"));
    }

    /** The failure of a seed that is yet to be shrunk. */
    AssertionError ofDiscovery(Outcome failed) {
        return error(headline(failed) + "\n  The test's last run has the report, with only the necessary faults."
                + howToRepeat(failed), Objects.requireNonNull(failed.failure()).thrown());
    }

    AssertionError ofFailure(Outcome failed, @Nullable Page page) {
        Outcome.Failure failure = Objects.requireNonNull(failed.failure());
        StringBuilder text = new StringBuilder(headline(failed));
        if (!failed.faults().isEmpty()) {
            text.append("\n  faults:\n    ").append(String.join("\n    ", failed.faults()));
        } else if (failed.plan().isShrunk()) {
            text.append("\n  It fails without any random fault.");
        }
        Highlights highlights = new Highlights(failed.journal(), failure.text());
        List<Line> narrative = highlights.lines();
        if (!narrative.isEmpty()) {
            text.append("\n  what happened, in short:");
            Line.aligned(narrative).forEach(line -> text.append("\n  ").append(cut(line, MAX_LINE_CHARACTERS)));
        }
        long omitted = highlights.omittedCount();
        if (omitted > 0) {
            text.append("\n    (related events that are only in the log file: ").append(omitted).append(')');
        }
        stallsOf(failed).forEach(line -> text.append("\n  ").append(line));
        text.append(howToRepeat(failed)).append(writeLog(failed));
        if (page != null) {
            text.append("\n  page:   ").append(write(failed, ".html", page::write));
        }
        return error(text.toString(), failure.thrown());
    }

    AssertionError ofDifference(Outcome first, Outcome second) {
        Outcome.Failure failure = first.failure() != null ? first.failure() : second.failure();
        return error("Seed " + first.plan().seed() + " ran twice and differed, so some state outlives a run or comes "
                + "from outside: look for a static field, a file or another thread. Libraries have static state too."
                + " To reset it on every start, run the application from a main class, without shareLibraries():"
                + " sim.process(name, Main.class)."
                + Difference.between(first.journal(), second.journal())
                + (failure == null ? "" : "\n  One of the runs failed: " + cut(failure.text(), MAX_REASON_CHARACTERS))
                + howToRepeat(first) + writeLog(first) + "\n          " + writeLog(second, "-again.log"),
                failure == null ? null : failure.thrown());
    }

    /** The error has the stack of the failed assertion, so that an IDE jumps there. */
    private static AssertionError error(String text, @Nullable Throwable thrown) {
        AssertionError error = new AssertionError(text, thrown == null ? null : thrown.getCause());
        if (thrown != null) {
            error.setStackTrace(Frames.withoutSimulator(thrown.getStackTrace()));
        }
        return error;
    }

    private String howToRepeat(Outcome outcome) {
        return outcome.diagnosis().warnings().stream().map(warning -> "\n  warning: " + warning)
                .collect(Collectors.joining())
                + "\n  repeat: " + repetition.apply(outcome.plan()) + "  # on " + Agent.jdk();
    }

    /** Writes all events and log lines to a file, and returns a report line with the file's path. */
    String writeLog(Outcome outcome) {
        return "\n  log:    " + writeLog(outcome, ".log");
    }

    private String writeLog(Outcome outcome, String suffix) {
        return write(outcome, suffix,
                file -> Files.write(file, String.join("\n", Line.aligned(outcome.journal().lines())).getBytes(UTF_8)));
    }

    private String write(Outcome outcome, String suffix, Content content) {
        Path directory = Path.of(Files.isDirectory(Path.of("target")) ? "target" : "build", "seedlog");
        Path file = directory.resolve(testName.replaceAll("[^\\w.]", "-") + "-" + outcome.plan().seed() + suffix);
        try {
            Files.createDirectories(directory);
            content.writeTo(file);
            return file.toAbsolutePath().toString();
        } catch (IOException e) {
            return "failed to write " + file + ": " + e;
        }
    }

    private static String cut(String text, int maxCharacters) {
        String line = text.replaceAll("\\s*\n\\s*", " ");
        return line.length() <= maxCharacters ? line : line.substring(0, maxCharacters) + " ...";
    }
}
