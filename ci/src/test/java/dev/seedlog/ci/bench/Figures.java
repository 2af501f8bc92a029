package dev.seedlog.ci.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The figures of a run. Each is appended to a file immediately, so a run that is killed keeps what it has. A line has
 * nodes, load, measure, target, pair and value, separated by tabs. The conditions are comments.
 */
final class Figures {

    static final Path FILE = Path.of("target/bench/figures.tsv");
    /** The loads of figures that belong to no case. */
    static final String START = "after the start";
    static final String UNDER_LOAD = "under all these loads";

    private static final String COMMENT = "# ";
    private static final String COMPLETE = "complete";

    final List<String> conditions = new ArrayList<>();
    /** The labels of the targets. Ratios refer to the first one. */
    final Set<String> targets = new LinkedHashSet<>();
    /** The values by row, target and pair. */
    private final Map<Row, Map<String, Map<Integer, Double>>> values = new LinkedHashMap<>();

    /** A line of the table. */
    record Row(int nodes, String load, Measure measure) {
    }

    /** Replaces the file of the last run. */
    static void begin(List<String> conditions) throws IOException {
        Files.write(FILE, conditions.stream().map(line -> COMMENT + line).toList());
    }

    static void append(Row row, String target, int pair, double value) {
        append(row.nodes + "\t" + row.load + "\t" + row.measure + "\t" + target + "\t" + pair + "\t" + value);
    }

    /** Marks the run as one that was not cut off. */
    static void complete() {
        append(COMPLETE);
    }

    private static void append(String line) {
        try {
            Files.write(FILE, List.of(line), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the file. */
    Figures() throws IOException {
        boolean isComplete = false;
        for (String line : Files.readAllLines(FILE)) {
            if (line.startsWith(COMMENT)) {
                conditions.add(line.substring(COMMENT.length()));
            } else if (line.equals(COMPLETE)) {
                isComplete = true;
            } else {
                add(line.split("\t"));
            }
        }
        if (!isComplete) {
            conditions.add(0, "The run was cut off: figures are missing, or come from fewer pairs.");
        }
    }

    private void add(String[] fields) {
        targets.add(fields[3]);
        values.computeIfAbsent(new Row(Integer.parseInt(fields[0]), fields[1], Measure.valueOf(fields[2])),
                row -> new LinkedHashMap<>()).computeIfAbsent(fields[3], target -> new LinkedHashMap<>())
                .put(Integer.parseInt(fields[4]), Double.parseDouble(fields[5]));
    }

    List<Integer> nodeCounts() {
        return values.keySet().stream().map(Row::nodes).distinct().toList();
    }

    List<Row> rowsOf(int nodes) {
        return values.keySet().stream().filter(row -> row.nodes == nodes).toList();
    }

    /** Returns null if the target has no value in this row. */
    Spread spread(Row row, String target) {
        return Spread.of(pairs(row, target).values());
    }

    /** The ratios of a target to another one, within each pair; null unless each of these pairs has a ratio. */
    Spread ratio(Row row, String target, String base) {
        Map<Integer, Double> baseValues = pairs(row, base);
        if (baseValues.containsValue(0.0)) {
            return null;
        }
        return Spread.of(pairs(row, target).entrySet().stream().filter(pair -> baseValues.containsKey(pair.getKey()))
                .map(pair -> pair.getValue() / baseValues.get(pair.getKey())).toList());
    }

    private Map<Integer, Double> pairs(Row row, String target) {
        return values.getOrDefault(row, Map.of()).getOrDefault(target, Map.of());
    }
}
