package dev.seedlog.sim.plan;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses {@code focuses.txt}, which has a column for each {@link Focus} and a row for each {@link Choice}. */
final class FocusTable {
    private static final Pattern FRACTION = Pattern.compile("(\\d+)(?:%|/(\\d+))");
    private static final Pattern RANGE = Pattern.compile("(\\d+)-(\\d+)");

    private final List<String> columns;
    private final Map<String, List<List<Integer>>> rows = new TreeMap<>();

    private FocusTable(String text) {
        List<List<String>> lines = text.lines().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +"))).toList();
        columns = lines.get(0).stream().skip(1).toList();
        for (List<String> line : lines.subList(1, lines.size())) {
            if (line.size() != columns.size() + 1) {
                throw new IllegalArgumentException("row " + line.get(0) + " must have " + columns.size() + " cells");
            }
            rows.put(line.get(0), line.stream().skip(1).map(FocusTable::parseCell).toList());
        }
    }

    static FocusTable ofThisBuild() {
        try (InputStream in = FocusTable.class.getResourceAsStream("focuses.txt")) {
            return new FocusTable(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String idOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The equally likely values of a cell. A probability such as 1/3 has the values 1, 0 and 0. */
    List<Integer> valuesOf(Focus focus, Choice choice) {
        return requireNonNull(rows.get(idOf(choice)), choice.name()).get(columns.indexOf(idOf(focus)));
    }

    static List<Integer> parseCell(String cell) {
        Matcher fraction = FRACTION.matcher(cell);
        if (fraction.matches()) {
            int ones = Integer.parseInt(fraction.group(1));
            int size = fraction.group(2) == null ? 100 : Integer.parseInt(fraction.group(2));
            return IntStream.range(0, size).mapToObj(index -> index < ones ? 1 : 0).toList();
        }
        Matcher range = RANGE.matcher(cell);
        if (range.matches()) {
            return IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2))).boxed()
                    .toList();
        }
        return switch (cell) {
            case "yes" -> List.of(1);
            case "no" -> List.of(0);
            default -> Stream.of(cell.split(",")).map(Integer::valueOf).toList();
        };
    }
}
