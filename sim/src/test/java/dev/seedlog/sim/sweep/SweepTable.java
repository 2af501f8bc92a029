package dev.seedlog.sim.sweep;

import dev.seedlog.raft.message.MetadataPartition;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the sweep's table: a row for each kind of file and of fault, with the outcomes of its runs. */
final class SweepTable {

    private static final String HEAD =
            """
                    # File fault sweep

                    `ci/sim/sweep.sh` generated this page from %,d of %,d possible cases. The cases cover each kind of
                    file, fault and field, on a running, a stopped and a killed node.
                    specs/reference/fault-model.md describes what each run does and checks.

                    A number counts the runs with that outcome. "No harm" means that the node had nothing to repair:
                    the file was not read again or was replaced anyway, or the node simply caught up.

                    | file | fault | outcomes |
                    |---|---|---|
                    """;

    private SweepTable() {
    }

    static String of(Map<SweepCase, String> outcomes, int possibleCases) {
        return String.format(Locale.ROOT, HEAD, outcomes.size(), possibleCases)
                + rows(outcomes, each -> "`" + shown(each.file()) + "` | " + each.fault().kind());
    }

    /** Counts the outcomes of the cases whose first cells are equal. */
    static <C> String rows(Map<C, String> outcomes, Function<C, String> firstCells) {
        Map<String, Map<String, Integer>> rows = new TreeMap<>();
        outcomes.forEach((each, outcome) -> rows
                .computeIfAbsent(firstCells.apply(each), row -> new TreeMap<>())
                .merge(outcome, 1, Integer::sum));
        StringBuilder text = new StringBuilder();
        rows.forEach((row, counts) -> text.append("| ").append(row).append(" | ").append(counts.entrySet().stream()
                .map(count -> count.getKey() + ": " + count.getValue()).collect(Collectors.joining("; ")))
                .append(" |\n"));
        return text.toString();
    }

    /** The partitions of all topics share their rows, and so do the segments of a log. */
    private static String shown(String file) {
        String inLog = file.replaceFirst("/(first|middle|last)\\.", "/*.");
        return inLog.startsWith(MetadataPartition.TOPIC) ? inLog : inLog.replaceFirst("^.*/", "topic/");
    }
}
