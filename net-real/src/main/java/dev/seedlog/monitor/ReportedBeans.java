package dev.seedlog.monitor;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTable;
import dev.seedlog.metric.MetricValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Presents a metrics report as JMX MBeans. MBeans are built on demand, so the only memory used per partition is its
 * rows in the report and an index of those rows.
 */
final class ReportedBeans {
    /** Kafka quotes all other values of tags, also those that JMX allows without. */
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w%. \\t-]*");

    private final MetricReport report;
    /** The metrics outside of tables, by the canonical name of their bean. */
    private final Map<String, List<MetricName>> metrics = new HashMap<>();
    /** The gauges of each table, by the quoted tags of their row. */
    private final Map<MetricColumns, Map<List<String>, long[]>> tables = new HashMap<>();

    ReportedBeans(MetricReport report) {
        this.report = report;
        for (MetricName name : report.values().keySet()) {
            metrics.computeIfAbsent(nameOf(name).getCanonicalName(), unseen -> new ArrayList<>(1)).add(name);
        }
        for (MetricTable table : report.tables()) {
            Map<List<String>, long[]> rows = new HashMap<>();
            for (MetricTable.Row row : table.rows()) {
                rows.put(Stream.of(row.tags()).map(ReportedBeans::quoted).toList(), row.values());
            }
            tables.put(table.columns(), rows);
        }
    }

    /** The names of all beans. */
    Stream<ObjectName> names() {
        Stream<MetricName> ofTables = report.tables().stream()
                .flatMap(table -> table.rows().stream().flatMap(row -> namesOf(table.columns(), row.tags())));
        return Stream.concat(metrics.values().stream().map(names -> names.get(0)), ofTables).map(ReportedBeans::nameOf);
    }

    List<ObjectName> matching(ObjectName pattern) {
        if (pattern.isPattern()) {
            return names().filter(pattern::apply).toList();
        }
        return find(pattern) == null ? List.of() : List.of(pattern);
    }

    @Nullable MetricBean find(ObjectName bean) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        for (MetricName name : metrics.getOrDefault(bean.getCanonicalName(), List.of())) {
            MetricValue value = requireNonNull(report.values().get(name));
            if (name.isAttribute()) {
                attributes.put(name.name(), valueOf(value));
            } else {
                addAttributes(value, attributes);
            }
        }
        tables.forEach((columns, rows) -> {
            int column = columnOf(bean, columns);
            long[] row = column < 0 ? null : rows.get(columns.tags().stream().map(bean::getKeyProperty).toList());
            if (row != null) {
                attributes.put("Value", row[column]);
            }
        });
        return attributes.isEmpty() ? null : new MetricBean(attributes);
    }

    /** Returns -1 if the bean is not of this table. */
    private static int columnOf(ObjectName bean, MetricColumns columns) {
        String name = bean.getKeyProperty("name");
        boolean isOfTable = columns.domain().equals(bean.getDomain())
                && columns.type().equals(bean.getKeyProperty("type"))
                && bean.getKeyPropertyList().size() == 2 + columns.tags().size();
        return isOfTable && name != null && !bean.isPattern() ? columns.names().indexOf(name) : -1;
    }

    private static Stream<MetricName> namesOf(MetricColumns columns, String[] values) {
        List<String> tags = new ArrayList<>(2 * values.length);
        for (int i = 0; i < values.length; i++) {
            tags.add(columns.tags().get(i));
            tags.add(values[i]);
        }
        return columns.names().stream()
                .map(name -> new MetricName(columns.domain(), columns.type(), name, false, tags));
    }

    private static ObjectName nameOf(MetricName name) {
        StringBuilder text = new StringBuilder(name.domain()).append(":type=").append(name.type());
        if (!name.isAttribute()) {
            text.append(",name=").append(name.name());
        }
        for (int i = 0; i < name.tags().size(); i += 2) {
            text.append(',').append(name.tags().get(i)).append('=').append(quoted(name.tags().get(i + 1)));
        }
        try {
            return new ObjectName(text.toString());
        } catch (MalformedObjectNameException e) {
            throw new IllegalArgumentException(text + " is not a valid MBean name", e);
        }
    }

    private static String quoted(String value) {
        return PLAIN_VALUE.matcher(value).matches() ? value : ObjectName.quote(value);
    }

    private static Object valueOf(MetricValue value) {
        return value instanceof MetricValue.Gauge gauge ? gauge.value() : ((MetricValue.Text) value).value();
    }

    /** The attributes that Kafka's beans have. */
    private static void addAttributes(MetricValue value, Map<String, Object> attributes) {
        if (value instanceof MetricValue.Rate rate) {
            attributes.put("Count", rate.count());
            attributes.put("EventType", rate.event());
            attributes.put("RateUnit", TimeUnit.SECONDS);
            attributes.put("MeanRate", rate.mean());
            attributes.put("OneMinuteRate", rate.oneMinute());
            attributes.put("FiveMinuteRate", rate.fiveMinutes());
            attributes.put("FifteenMinuteRate", rate.fifteenMinutes());
        } else if (value instanceof MetricValue.Distribution distribution) {
            attributes.put("Count", distribution.count());
            attributes.put("Min", distribution.min());
            attributes.put("Max", distribution.max());
            attributes.put("Mean", distribution.mean());
            attributes.put("StdDev", distribution.deviation());
            attributes.put("50thPercentile", distribution.quantile(0.5));
            attributes.put("75thPercentile", distribution.quantile(0.75));
            attributes.put("95thPercentile", distribution.quantile(0.95));
            attributes.put("98thPercentile", distribution.quantile(0.98));
            attributes.put("99thPercentile", distribution.quantile(0.99));
            attributes.put("999thPercentile", distribution.quantile(0.999));
        } else if (value instanceof MetricValue.Timing timing) {
            addAttributes(timing.calls(), attributes);
            addAttributes(timing.times(), attributes);
            attributes.put("LatencyUnit", TimeUnit.MILLISECONDS);
        } else {
            attributes.put("Value", valueOf(value));
        }
    }
}
