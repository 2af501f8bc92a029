package dev.seedlog.monitor;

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
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of the node as JMX beans of one server. They are brought up to date when a client asks for beans and the
 * last report is a second old.
 */
final class NodeBeans {

    private static final Logger LOG = LoggerFactory.getLogger(NodeBeans.class);
    private static final long TIMEOUT_MS = 2_000;
    /** Kafka quotes all other values of tags, also those that JMX allows without. */
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w%. \\t-]*");

    private static volatile @Nullable MonitoredNode node;

    private final MBeanServer server;
    private final long maxAgeNanos;
    private Map<MetricName, ObjectName> names = new HashMap<>();
    private Map<ObjectName, MetricBean> beans = new HashMap<>();
    private long reportedNanos;
    private boolean hasReported;

    /** Shows reports that are at most a second old. */
    NodeBeans(MBeanServer server) {
        this(server, TimeUnit.SECONDS.toNanos(1));
    }

    NodeBeans(MBeanServer server, long maxAgeNanos) {
        this.server = server;
        this.maxAgeNanos = maxAgeNanos;
    }

    /** Sets the node of this process. */
    static void show(MonitoredNode shown) {
        node = shown;
    }

    synchronized void refresh() {
        MonitoredNode asked = node;
        long now = System.nanoTime();
        if (asked == null || hasReported && now - reportedNanos < maxAgeNanos) {
            return;
        }
        MetricReport report = asked.report(TIMEOUT_MS);
        hasReported = true;
        reportedNanos = now;
        if (report == null) {
            return;
        }
        try {
            register(attributesByBean(report));
        } catch (JMException e) {
            LOG.warn("The metrics cannot be shown by JMX: {}", e.toString());
        }
    }

    private void register(Map<ObjectName, Map<String, Object>> reported) throws JMException {
        Map<ObjectName, MetricBean> kept = new HashMap<>();
        for (Map.Entry<ObjectName, Map<String, Object>> entry : reported.entrySet()) {
            MetricBean bean = beans.remove(entry.getKey());
            if (bean == null) {
                bean = new MetricBean();
                server.registerMBean(bean, entry.getKey());
            }
            bean.attributes(entry.getValue());
            kept.put(entry.getKey(), bean);
        }
        for (ObjectName gone : beans.keySet()) {
            server.unregisterMBean(gone);
        }
        beans = kept;
    }

    private Map<ObjectName, Map<String, Object>> attributesByBean(MetricReport report) throws JMException {
        Map<MetricName, ObjectName> used = new HashMap<>();
        Map<ObjectName, Map<String, Object>> all = new LinkedHashMap<>();
        for (Map.Entry<MetricName, MetricValue> entry : report.values().entrySet()) {
            MetricName name = entry.getKey();
            Map<String, Object> attributes = all.computeIfAbsent(nameOf(name, used), unseen -> new LinkedHashMap<>());
            if (name.isAttribute()) {
                attributes.put(name.name(), valueOf(entry.getValue()));
            } else {
                addAttributes(entry.getValue(), attributes);
            }
        }
        for (MetricTable table : report.tables()) {
            for (MetricTable.Row row : table.rows()) {
                for (int i = 0; i < row.values().length; i++) {
                    all.put(nameOf(nameOf(table.columns(), i, row.tags()), used), Map.of("Value", row.values()[i]));
                }
            }
        }
        names = used;
        return all;
    }

    private static MetricName nameOf(MetricColumns columns, int column, String[] values) {
        List<String> tags = new ArrayList<>(2 * values.length);
        for (int i = 0; i < values.length; i++) {
            tags.add(columns.tags().get(i));
            tags.add(values[i]);
        }
        return new MetricName(columns.domain(), columns.type(), columns.names().get(column), false, tags);
    }

    private ObjectName nameOf(MetricName name, Map<MetricName, ObjectName> used) throws MalformedObjectNameException {
        ObjectName known = names.get(name);
        if (known == null) {
            StringBuilder text = new StringBuilder(name.domain()).append(":type=").append(name.type());
            if (!name.isAttribute()) {
                text.append(",name=").append(name.name());
            }
            for (int i = 0; i < name.tags().size(); i += 2) {
                text.append(',').append(name.tags().get(i)).append('=').append(quoted(name.tags().get(i + 1)));
            }
            known = new ObjectName(text.toString());
        }
        used.put(name, known);
        return known;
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
