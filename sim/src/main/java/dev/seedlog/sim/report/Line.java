package dev.seedlog.sim.report;

import java.util.List;
import java.util.Locale;

/**
 * A report line that describes an event, which may have occurred several times.
 *
 * @param nanos the virtual time of the first occurrence
 * @param node the node or client
 * @param text the description
 * @param times the number of repetitions
 */
public record Line(long nanos, String node, String text, int times) {

    private static final int MIN_NODE_WIDTH = 10;

    /** The description with the number of repetitions. */
    String whole() {
        return times == 1 ? text : text + " (" + times + " times)";
    }

    /** Formats lines so that their descriptions start in the same column. */
    public static List<String> aligned(List<Line> lines) {
        int width = lines.stream().mapToInt(line -> line.node().length()).max().orElse(0);
        return lines.stream().map(line -> line.format(width)).toList();
    }

    /** The line with a column of at least this many characters for the node. */
    public String format(int nodeWidth) {
        return String.format(Locale.ROOT, "%10s  %-" + Math.max(MIN_NODE_WIDTH, nodeWidth) + "s  %s",
                Report.seconds(nanos), node, whole());
    }

    @Override
    public String toString() {
        return format(MIN_NODE_WIDTH);
    }
}
