package dev.seedlog.cli.client;

import dev.seedlog.base.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Command output that describes one entity as named values followed by titled tables. The JSON form is a single object.
 */
public final class ObjectDescription implements Printable {

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final Map<String, List<String>> texts = new LinkedHashMap<>();

    /** An empty report. */
    public ObjectDescription() {
    }

    /** Adds a value, see {@link Cell}. The name is written as the heading of a {@link Table} is. */
    public ObjectDescription field(String name, @Nullable Object value) {
        fields.put(name, value);
        return this;
    }

    /** Adds a table. If it is empty, only JSON has it. */
    public ObjectDescription table(String title, Table table) {
        tables.put(title, table);
        return this;
    }

    /** Adds sentences, which follow the tables with a line each. If there are none, only JSON has the title. */
    public ObjectDescription sentences(String title, List<String> sentences) {
        texts.put(title, sentences);
        return this;
    }

    @Override
    public String text(boolean styled) {
        List<String> sections = new ArrayList<>();
        if (!fields.isEmpty()) {
            List<List<String>> lines = new ArrayList<>();
            fields.forEach((name, value) -> lines.add(List.of(Cell.bold(name, styled), Cell.textOf(value))));
            sections.add(String.join("\n", Table.align(lines)) + "\n");
        }
        tables.forEach((title, table) -> {
            if (!table.isEmpty()) {
                sections.add(Cell.bold(title, styled) + "\n" + table.text(styled));
            }
        });
        texts.forEach((title, sentences) -> {
            if (!sentences.isEmpty()) {
                sections.add(Cell.bold(title, styled) + "\n"
                        + String.join("\n", sentences.stream().map(Cell::printable).toList()) + "\n");
            }
        });
        return String.join("\n", sections);
    }

    @Override
    public String json() {
        JsonObject object = new JsonObject();
        fields.forEach((name, value) -> object.put(Cell.keyOf(name), Cell.jsonOf(value)));
        tables.forEach((title, table) -> object.put(Cell.keyOf(title), table.objects()));
        texts.forEach((title, sentences) -> object.put(Cell.keyOf(title), sentences));
        return object.toString();
    }
}
