package dev.seedlog.ci.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Writes the Markdown table and the chart of a run. */
final class BenchReport {

    private static final Path TABLE = Figures.FILE.resolveSibling("table.md");
    private static final Path CHART = Figures.FILE.resolveSibling("chart.svg");

    private BenchReport() {
    }

    /** Prints the table, and writes it and the chart beside the figures. */
    static void write(Figures figures) throws IOException {
        String table = table(figures)
                + "- Each cell shows the median and range of all rounds. Ratios are computed within each round.\n";
        String chart = new Chart(figures).svg();
        System.out.print("\n" + table);
        Files.writeString(TABLE, table);
        Files.writeString(CHART, chart);
        System.err.println("\nWrote " + TABLE + " and " + CHART);
    }

    static String titleOf(int nodes) {
        return nodes == 1 ? "One node" : nodes == 3 ? "Three nodes" : nodes + " nodes";
    }

    static String table(Figures figures) {
        List<String> targets = List.copyOf(figures.targets);
        List<String> compared =
                targets.stream().skip(1).filter(label -> !label.equals(BenchTarget.FLOOR_LABEL)).toList();
        StringBuilder text = new StringBuilder();
        for (int nodes : figures.nodeCounts()) {
            List<String> header = new ArrayList<>(List.of(titleOf(nodes)));
            header.addAll(targets);
            compared.forEach(label -> header.add(label + " / " + targets.get(0)));
            text.append(line(header)).append("|---").append("|--:".repeat(header.size() - 1)).append("|\n");
            String load = "";
            for (Figures.Row row : figures.rowsOf(nodes)) {
                if (!row.load().equals(load)) {
                    load = row.load();
                    List<String> heading = new ArrayList<>(Collections.nCopies(header.size(), ""));
                    heading.set(0, "**" + load + "**");
                    text.append(line(heading));
                }
                List<String> cells = new ArrayList<>(List.of(row.measure().title + ", " + row.measure().unit));
                targets.forEach(label -> cells.add(Objects.toString(figures.spread(row, label), "–")));
                compared.forEach(label -> cells.add(Objects.toString(figures.ratio(row, label, targets.get(0)), "–")));
                text.append(line(cells));
            }
            text.append('\n');
        }
        figures.conditions.forEach(condition -> text.append("- ").append(condition).append('\n'));
        return text.toString();
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
