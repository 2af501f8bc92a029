package dev.seedlog.metric;

import java.util.Map;
import java.util.TreeMap;

/** Flattens a metric report into a map from metric name to numeric value. */
public final class MetricNumbers {

    private MetricNumbers() {
    }

    /**
     * The values by Kafka's object names, which include the tags. The name of an attribute follows a dot. Counters and
     * distributions have their count. The name of a client's metric is followed by its labels.
     */
    public static Map<String, Double> of(MetricReport report) {
        Map<String, Double> all = new TreeMap<>();
        report.values().forEach((name, value) -> {
            if (value instanceof MetricValue.Gauge gauge) {
                all.put(text(name), gauge.value().doubleValue());
            } else if (value instanceof MetricValue.Rate rate) {
                all.put(text(name), (double) rate.count());
            } else if (value instanceof MetricValue.Distribution distribution) {
                all.put(text(name), (double) distribution.count());
            } else if (value instanceof MetricValue.Timing timing) {
                all.put(text(name), (double) timing.times().count());
            }
        });
        report.pushed()
                .forEach(client -> client.forEach(metric -> all.put(metric.name() + metric.labels(), metric.value())));
        for (MetricTable table : report.tables()) {
            for (MetricTable.Row row : table.rows()) {
                for (int i = 0; i < row.values().length; i++) {
                    MetricName name = MetricName.of(table.columns().domain(), table.columns().type(),
                            table.columns().names().get(i));
                    for (int tag = 0; tag < row.tags().length; tag++) {
                        name = name.with(table.columns().tags().get(tag), row.tags()[tag]);
                    }
                    all.put(text(name), (double) row.values()[i]);
                }
            }
        }
        return all;
    }

    private static String text(MetricName name) {
        StringBuilder text = new StringBuilder(name.domain()).append(":type=").append(name.type());
        if (!name.isAttribute()) {
            text.append(",name=").append(name.name());
        }
        for (int i = 0; i < name.tags().size(); i += 2) {
            text.append(',').append(name.tags().get(i)).append('=').append(name.tags().get(i + 1));
        }
        return name.isAttribute() ? text.append('.').append(name.name()).toString() : text.toString();
    }
}
