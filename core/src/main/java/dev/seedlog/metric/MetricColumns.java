package dev.seedlog.metric;

import java.util.List;

/**
 * The schema of a {@code MetricTable}: a set of gauges that is reported for each of many objects, such as partitions.
 *
 * @param domain the JMX domain of the metrics
 * @param type the JMX type of the metrics
 * @param names the gauge names
 * @param tags the tag keys that identify an object
 */
public record MetricColumns(String domain, String type, List<String> names, List<String> tags) {

    /** Copies the lists. */
    public MetricColumns {
        names = List.copyOf(names);
        tags = List.copyOf(tags);
    }

    /** Whether the first tag is a group id. Any user can create groups, with ids of up to 32 KiB. */
    boolean isPerGroup() {
        return tags.get(0).endsWith("group");
    }
}
