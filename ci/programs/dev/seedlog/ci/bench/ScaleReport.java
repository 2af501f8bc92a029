package dev.seedlog.ci.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/** Combines the scale benchmark's points into a table and two line plots per curve. */
final class ScaleReport {

    private static final int PLOT_WIDTH = 290;
    private static final int PLOT_HEIGHT = 110;
    private static final int AXIS_WIDTH = 56;

    private final Figures figures;
    private final List<String> targets;
    private final Chart chart;
    private final StringBuilder table = new StringBuilder();

    private ScaleReport(Figures figures) {
        this.figures = figures;
        targets = List.copyOf(figures.targets);
        chart = new Chart(figures);
    }

    /** Prints the table, and writes the table and the chart to the directory of the points. */
    static void write(Path directory) throws IOException {
        ScaleReport report = new ScaleReport(new Figures(ProductionReport.runsIn(directory)));
        report.chart.legend();
        int y = 2 * Chart.MARGIN;
        for (ScaleCurve curve : ScaleCurve.values()) {
            y = report.add(curve, y);
        }
        report.figures.conditions.forEach(condition -> report.table.append("- ").append(condition).append('\n'));
        System.out.print("\n" + report.table);
        Files.writeString(directory.resolve("table.md"), report.table);
        Files.writeString(directory.resolve("chart.svg"), report.chart.finish(y));
    }

    /** Adds a curve unless it has no points, and returns the chart's lower edge. */
    private int add(ScaleCurve curve, int top) {
        List<Figures.Row> rows = figures.nodeCounts().stream().filter(size -> size != ScalePoint.ANY_SIZE)
                .flatMap(size -> figures.rowsOf(size).stream()).filter(row -> row.load().equals(curve.name())).toList();
        List<Integer> sizes = rows.stream().map(Figures.Row::nodes).distinct().sorted().toList();
        if (sizes.isEmpty()) {
            return top;
        }
        table.append("| ").append(curve.title).append(" | System |");
        sizes.forEach(size -> table.append(" %,d |".formatted(size)));
        table.append("\n|---|---|").append("--:|".repeat(sizes.size())).append('\n');
        rows.stream().map(Figures.Row::measure).distinct().forEach(measure -> targets.forEach(target -> {
            String title = target.equals(targets.get(0)) ? measure.title + ", " + measure.unit : "";
            table.append("| %s | %s |".formatted(title, target));
            sizes.forEach(
                    size -> table.append(" " + Objects.toString(value(curve, size, measure, target), "–") + " |"));
            table.append('\n');
        }));
        table.append('\n');
        chart.text(Chart.MARGIN, top + 24, "column", curve.title);
        for (int column = 0; column < curve.plotted.size(); column++) {
            plot(curve, sizes, curve.plotted.get(column), Chart.MARGIN + AXIS_WIDTH + column * Chart.WIDTH / 2,
                    top + 62);
        }
        return top + PLOT_HEIGHT + 94;
    }

    private Spread value(ScaleCurve curve, int size, Measure measure, String target) {
        Spread value = figures.spread(new Figures.Row(size, curve.name(), measure), target);
        return value != null ? value
                : figures.spread(new Figures.Row(ScalePoint.ANY_SIZE, curve.name(), measure), target);
    }

    /** The size axis is logarithmic, and the value axis is linear from 0. */
    private void plot(ScaleCurve curve, List<Integer> sizes, Measure measure, int left, int top) {
        double max = sizes.stream().flatMap(size -> targets.stream().map(target -> value(curve, size, measure, target)))
                .filter(Objects::nonNull).mapToDouble(Spread::median).max().orElse(1);
        chart.text(left - AXIS_WIDTH, top - 18, "note", measure.title + ", " + measure.unit);
        for (int half = 0; half <= 2; half++) {
            chart.gridLine(left, top + PLOT_HEIGHT - half * PLOT_HEIGHT / 2, PLOT_WIDTH, Spread.format(max * half / 2));
        }
        double range = Math.log((double) sizes.getLast() / sizes.get(0));
        IntUnaryOperator xOf = size -> left + (int) (PLOT_WIDTH * Math.log((double) size / sizes.get(0)) / range);
        sizes.forEach(size -> chart.text(xOf.applyAsInt(size), top + PLOT_HEIGHT + Chart.LINE_HEIGHT, "note middle",
                "%,d".formatted(size)));
        for (String target : targets) {
            List<int[]> points = new ArrayList<>();
            for (int size : sizes) {
                Spread value = value(curve, size, measure, target);
                if (value != null) {
                    points.add(
                            new int[] {xOf.applyAsInt(size), top + (int) (PLOT_HEIGHT * (1 - value.median() / max))});
                }
            }
            chart.line(target, points);
        }
    }
}
