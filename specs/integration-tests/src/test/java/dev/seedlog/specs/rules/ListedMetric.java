package dev.seedlog.specs.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * A row of {@code specs/testing/metrics.tsv}.
 *
 * @param attributes the attributes of the bean; none if they are all absent
 */
public record ListedMetric(ObjectName name, Set<String> attributes, String state, String text) {

    /** A running node reports the metric. The text names the test that moves it. */
    public static final String SERVED = "served";
    /** As served, but only a node that works with others reports the metric. */
    private static final String CLUSTERED = "clustered";
    private static final String TIERED = "tiered";
    private static final String TLS = "tls";
    private static final Set<String> STATES = Set.of(SERVED, CLUSTERED, TIERED, TLS, "absent");
    private static final int COLUMNS = 4;

    private static final Set<String> METER = Set.of("Count", "EventType", "RateUnit", "MeanRate", "OneMinuteRate",
            "FiveMinuteRate", "FifteenMinuteRate");
    private static final Set<String> HISTOGRAM = Set.of("Count", "Min", "Max", "Mean", "StdDev", "50thPercentile",
            "75thPercentile", "95thPercentile", "98thPercentile", "99thPercentile", "999thPercentile");

    /** All rows. */
    public static List<ListedMetric> all() throws IOException, MalformedObjectNameException {
        List<ListedMetric> all = new ArrayList<>();
        for (String line : Files.readAllLines(Project.ROOT.resolve("specs/testing/metrics.tsv"))) {
            if (!line.startsWith("#")) {
                String[] columns = line.split("\t");
                if (columns.length != COLUMNS || !STATES.contains(columns[2])) {
                    throw new AssertionError("not a row: " + line);
                }
                all.add(new ListedMetric(new ObjectName(columns[0]), attributes(columns[1]), columns[2], columns[3]));
            }
        }
        return all;
    }

    private static Set<String> attributes(String column) {
        Set<String> timer = new TreeSet<>(Set.of("LatencyUnit"));
        timer.addAll(METER);
        timer.addAll(HISTOGRAM);
        return switch (column) {
            case "METER" -> METER;
            case "HISTOGRAM" -> HISTOGRAM;
            case "TIMER" -> timer;
            case "*" -> Set.of();
            default -> new TreeSet<>(Arrays.asList(column.split(",")));
        };
    }

    /** The rows for a bean: those with just its tags or, if there are none, those with fewer. */
    public static List<ListedMetric> of(ObjectName bean, List<ListedMetric> all) {
        List<ListedMetric> exact = all.stream().filter(row -> row.names(bean)).toList();
        return exact.isEmpty() ? all.stream().filter(row -> row.covers(bean)).toList() : exact;
    }

    /** Whether a single node reports it. */
    public boolean isServed() {
        return state.equals(SERVED);
    }

    /** Whether the text names the test that moves it. */
    public boolean isTested() {
        return isServed() || state.equals(CLUSTERED) || state.equals(TIERED) || state.equals(TLS);
    }

    /** Whether the row stands for a bean, which may have more tags. */
    private boolean covers(ObjectName bean) {
        Hashtable<String, String> keys = bean.getKeyPropertyList();
        for (Map.Entry<String, String> key : name.getKeyPropertyList().entrySet()) {
            String value = keys.get(key.getKey());
            if (value == null || !key.getValue().equals("*") && !key.getValue().equals(value)) {
                return false;
            }
        }
        return name.getDomain().equals(bean.getDomain())
                && (bean.getKeyProperty("name") == null) == (name.getKeyProperty("name") == null);
    }

    /** Whether the row stands for a bean with just these tags. */
    private boolean names(ObjectName bean) {
        return covers(bean) && bean.getKeyPropertyList().size() == name.getKeyPropertyList().size();
    }
}
