package dev.seedlog.sim.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.histories.Finding;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.UncheckableHistoryException;
import dev.seedlog.histories.check.CheckResult;
import dev.seedlog.histories.check.HistoryChecker;
import dev.seedlog.histories.edn.HistoryReader;
import dev.seedlog.histories.edn.HistorySplitter;
import dev.seedlog.histories.edn.UnreadableHistoryException;
import dev.seedlog.sim.page.OperationLanes;
import dev.seedlog.sim.page.Page;
import dev.seedlog.sim.report.HistoryNames;
import dev.seedlog.sim.report.RecordedTimeline;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.ReportJson;
import dev.seedlog.sim.report.Violation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code seedlog check}, which checks recorded client operation histories for anomalies. */
@Command(name = "check", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Checks recorded client histories for consistency violations.", "",
            "A history is an EDN file with one operation per line, as written by 'sim --history', Jepsen's Kafka"
                    + " workload, Elle and Knossos. The operations in the file determine what is checked:"
                    + " partition sends and polls, group membership and offsets, registers, list-append"
                    + " transactions, sets, and queues."},
        footer = {"Standard output has one line per file: the file name, 'valid', 'invalid' or 'unknown', and what"
                + " was checked. Standard error lists the violations by name and count, with the client operations"
                + " and faults around the first occurrence.",
            "",
            "Exit status: 0 all histories are valid, 1 a history is invalid, 2 usage error or malformed history, 5"
                    + " the checker failed or could not decide ('unknown'). With several files, the order of"
                    + " precedence is 2, 1, 5, 0."})
@Examples("seedlog check history.edn")
final class CheckCommand implements Callable<Integer> {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = "--split", paramLabel = "DIR",
            description = "Also exports the history to DIR for external checkers: partitions.edn for Jepsen,"
                    + " register-NAME.edn for Knossos, lists.edn for Elle. Requires a single FILE.")
    private @Nullable Path splitDirectory;

    @Option(names = "--json",
            description = "Prints one line of JSON per file, with all violations and faults in the history.")
    private boolean json;

    @Mixin
    private final TimelineOption page = new TimelineOption();

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The histories to check.")
    @LateInit
    private List<Path> files;

    @Override
    public Integer call() {
        if (splitDirectory != null && files.size() > 1) {
            throw new ParameterException(spec.commandLine(), "--split takes one FILE");
        }
        if (page.isGiven() && files.size() > 1) {
            throw new ParameterException(spec.commandLine(), "--timeline takes one FILE");
        }
        page.validate();
        int worst = ExitStatus.OK;
        for (Path file : files) {
            int status = check(file);
            worst = rank(status) > rank(worst) ? status : worst;
        }
        return worst;
    }

    private void split(Path file) {
        try (InputStream in = Files.newInputStream(file);
                HistorySplitter splitter = new HistorySplitter(requireNonNull(splitDirectory))) {
            HistoryReader.read(in, splitter);
        } catch (IOException e) {
            throw new ParameterException(spec.commandLine(),
                    "--split " + splitDirectory + ": failed to write to the directory ("
                            + e + ")");
        }
    }

    private static int rank(int status) {
        return switch (status) {
            case ExitStatus.USAGE -> 3;
            case ExitStatus.VIOLATION -> 2;
            case ExitStatus.FAILURE -> 1;
            default -> 0;
        };
    }

    private int check(Path file) {
        PrintWriter err = spec.commandLine().getErr();
        try {
            return Files.isRegularFile(file) ? check(file, file) : checkCopy(file);
        } catch (NoSuchFileException e) {
            err.println(file + ": there is no such file");
        } catch (UnreadableHistoryException | UncheckableHistoryException e) {
            err.println(file + ": " + e.getMessage());
        } catch (IOException e) {
            err.println(file + ": failed to read the file (" + e.getMessage() + ")");
        }
        err.flush();
        return ExitStatus.USAGE;
    }

    /** Checks a pipe. It is copied, because a history is read several times. */
    private int checkCopy(Path pipe) throws IOException {
        try (InputStream in = Files.newInputStream(pipe)) {
            Path copy = Files.createTempFile("seedlog-check-", ".edn");
            try {
                Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
                return check(pipe, copy);
            } finally {
                Files.deleteIfExists(copy);
            }
        }
    }

    /**
     * Checks a regular file.
     *
     * @param name the name in the output
     */
    private int check(Path name, Path file) throws IOException {
        HistoryChecker checker = new HistoryChecker();
        RecordedTimeline timeline = new RecordedTimeline();
        HistoryNames names = new HistoryNames();
        CheckResult result;
        try (MeasuredInput in = new MeasuredInput(file)) {
            ProgressLine progress = ProgressLine.start(spec.commandLine().getErr(),
                    () -> new ProgressLine.Status(in.partRead(),
                            (in.partRead() < 1 ? "reading " : "checking ") + name));
            try (progress) {
                HistoryReader.read(in, op -> {
                    checker.accept(op);
                    timeline.accept(op);
                    names.accept(op);
                });
                result = checker.finish();
            }
        }
        List<Violation> violations = violations(file, result.findings(), names);
        int status = print(name, result, violations, timeline);
        page.write(() -> {
            Page generated = new Page(name.toString(), result.outcome().word(), result.operations() + " entries",
                    violations);
            try (InputStream in = Files.newInputStream(file)) {
                HistoryReader.read(in, new OperationLanes(generated));
            }
            return generated;
        });
        if (splitDirectory != null) {
            split(file);
        }
        return status;
    }

    private int print(Path file, CheckResult result, List<Violation> violations, RecordedTimeline timeline) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(ReportJson.line(new JsonObject().put("file", file.toString())
                    .put("verdict", result.outcome().word()).put("entries", result.operations())
                    .put("undecided", result.undecided()), violations, timeline.explain(violations)));
            out.flush();
        } else {
            String evaluated = result.evaluated().isEmpty() ? "" : " on " + String.join(" and ", result.evaluated());
            out.println(file + ": " + result.outcome().word() + ", " + result.operations() + " entries" + evaluated);
            out.flush();
            PrintWriter err = spec.commandLine().getErr();
            Report.print(err, violations, timeline.explain(violations));
            result.undecided().forEach(why -> err.println("  unknown: " + why));
            err.flush();
        }
        return switch (result.outcome()) {
            case VALID -> ExitStatus.OK;
            case INVALID -> ExitStatus.VIOLATION;
            case UNKNOWN -> ExitStatus.FAILURE;
        };
    }

    private static List<Violation> violations(Path file, List<Finding> findings, HistoryNames names)
            throws IOException {
        Map<Long, Op> entries = entries(file, findings);
        return findings.stream().map(finding -> Violation.of(finding,
                finding.earliest().operations().stream().map(entries::get).toList(), names)).toList();
    }

    /** Reads the operations for the report, because they are not kept in memory during the check. */
    private static Map<Long, Op> entries(Path file, List<Finding> findings) throws IOException {
        Set<Long> wanted = new TreeSet<>();
        findings.forEach(finding -> wanted.addAll(finding.earliest().operations()));
        Map<Long, Op> entries = new TreeMap<>();
        if (!wanted.isEmpty()) {
            try (InputStream in = Files.newInputStream(file)) {
                HistoryReader.read(in, op -> {
                    if (wanted.contains(op.index())) {
                        entries.put(op.index(), op);
                    }
                });
            }
        }
        return entries;
    }
}
