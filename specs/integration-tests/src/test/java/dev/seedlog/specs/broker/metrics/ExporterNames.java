package dev.seedlog.specs.broker.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.ObjectName;

/**
 * The names that Prometheus' JMX exporter gives to attributes of Kafka's beans with its example for KRaft
 * ({@code examples/kafka-kraft-3_0_0.yml}). The facts:
 * <ul>
 * <li>Names are domain, type and name in lower case, and each run of other characters is an underscore.
 * <li>{@code Value} keeps the name. Only for coordinators, tags are no labels.
 * <li>{@code Count} of a name with {@code PerSec} loses that word and ends with {@code _total}, any other with
 * {@code _count}. Percentiles are labels of the plain name.
 * <li>Beans of {@code kafka.server} without a name have an own name for each attribute, tags included. Rules for quotas
 * follow, which make their tags labels; the rule before them hides them, which cannot be meant. The software of
 * clients has labels, too: the exporter would let clients choose names of metrics.
 * <li>Nothing else is exported.
 * <li>Quotes of an object name stay in labels. They are left out here.
 * </ul>
 */
final class ExporterNames {

    private static final Pattern PERCENTILE = Pattern.compile("(\\d+)thPercentile");
    private static final Pattern ATTRIBUTE = Pattern.compile("[a-z-]+");

    private ExporterNames() {
    }

    /** The name and the sorted labels of an attribute; null if it is not exported. */
    static String of(ObjectName bean, String attribute) {
        List<String[]> tags = new ArrayList<>();
        for (String tag : bean.getKeyPropertyListString().replace("\"", "").split(",")) {
            String[] parts = tag.split("=", 2);
            if (!parts[0].equals("type") && !parts[0].equals("name")) {
                tags.add(parts);
            }
        }
        String type = bean.getKeyProperty("type");
        String name = bean.getKeyProperty("name");
        if (name == null) {
            return ATTRIBUTE.matcher(attribute).matches() ? ofAttribute(bean.getDomain(), type, tags, attribute) : null;
        }
        String plain = bean.getDomain() + "_" + type + "_" + name;
        Matcher percentile = PERCENTILE.matcher(attribute);
        if (attribute.equals("Value")) {
            return series(plain, bean.getDomain().startsWith("kafka.coordinator") ? List.of() : tags);
        } else if (attribute.equals("Count")) {
            int unit = plain.lastIndexOf("PerSec");
            return series(unit < 0 ? plain + "_count" : plain.substring(0, unit) + "_total", tags);
        } else if (percentile.matches()) {
            tags.add(new String[] {"quantile", "0." + percentile.group(1)});
            return series(plain, tags);
        }
        return null;
    }

    private static String ofAttribute(String domain, String type, List<String[]> tags, String attribute) {
        if (tags.stream().anyMatch(tag -> tag[0].equals("user") || tag[0].equals("client-id"))) {
            List<String[]> labels = new ArrayList<>();
            labels.add(new String[] {"resource", type});
            tags.forEach(tag -> labels.add(new String[] {tag[0].equals("client-id") ? "clientId" : tag[0], tag[1]}));
            return series(domain + "_quota_" + attribute, labels);
        }
        if (tags.stream().anyMatch(tag -> tag[0].equals("clientSoftwareName"))) {
            return series(domain + "_" + type + "_" + attribute, tags);
        }
        StringBuilder name = new StringBuilder(domain).append('_').append(type);
        tags.forEach(tag -> name.append('_').append(tag[0]).append('_').append(tag[1]));
        return series(name.append('_').append(attribute).toString(), List.of());
    }

    private static String series(String name, List<String[]> labels) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_")
                + labels.stream().map(label -> label[0] + "=" + label[1]).sorted().toList();
    }

    /** Adds a line of Prometheus' text format under the same name. */
    static void addLine(String line, Map<String, Double> series) {
        int value = line.lastIndexOf(' ');
        int open = line.indexOf('{');
        List<String[]> labels = new ArrayList<>();
        if (open >= 0) {
            for (String label : line.substring(open + 1, line.lastIndexOf('}')).split(",")) {
                labels.add(label.replace("\"", "").split("=", 2));
            }
        }
        series.put(series(line.substring(0, open < 0 ? value : open), labels),
                Double.valueOf(line.substring(value + 1)));
    }
}
