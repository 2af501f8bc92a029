package dev.seedlog.cli.client;

import dev.seedlog.base.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tabular command output, printed as aligned columns with headings. The JSON form is an array with one object per row.
 */
public final class Table implements Printable {

    private static final int GAP = 2;

    private final List<String> headings;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();

    /** An empty table. Headings are in upper case; in lower case and with underscores they are the keys in JSON. */
    public Table(String... headings) {
        this.headings = List.of(headings);
    }

    /** Adds a row with a value for each heading, see {@link Cell}. */
    public Table add(@Nullable Object... values) {
        if (values.length != headings.size()) {
            throw new IllegalArgumentException(values.length + " values for the columns " + headings);
        }
        rows.add(Arrays.asList(values));
        return this;
    }

    /** Whether there is no row. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    @Override
    public String text(boolean styled) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(headings);
        rows.forEach(row -> lines.add(row.stream().map(Cell::textOf).toList()));
        List<String> aligned = align(lines);
        aligned.set(0, Cell.bold(aligned.get(0), styled));
        return String.join("\n", aligned) + "\n";
    }

    @Override
    public String json() {
        return objects().stream().map(JsonObject::toString).collect(Collectors.joining(",", "[", "]"));
    }

    List<JsonObject> objects() {
        List<JsonObject> objects = new ArrayList<>();
        for (List<@Nullable Object> row : rows) {
            JsonObject object = new JsonObject();
            for (int column = 0; column < headings.size(); column++) {
                object.put(Cell.keyOf(headings.get(column)), Cell.jsonOf(row.get(column)));
            }
            objects.add(object);
        }
        return objects;
    }

    /** Pads the cells of each column to the same width. */
    static List<String> align(List<List<String>> lines) {
        int[] widths = new int[lines.get(0).size()];
        for (List<String> cells : lines) {
            Arrays.setAll(widths, column -> Math.max(widths[column], cells.get(column).length()));
        }
        List<String> aligned = new ArrayList<>();
        for (List<String> cells : lines) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(cells.get(column)).append(" ".repeat(widths[column] - cells.get(column).length() + GAP));
            }
            aligned.add(line.toString().stripTrailing());
        }
        return aligned;
    }
}
