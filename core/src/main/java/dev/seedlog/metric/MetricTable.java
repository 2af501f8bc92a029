package dev.seedlog.metric;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the gauges of many objects, such as partitions, with one row per object. A row needs only a few small
 * allocations, so a shard can report thousands of partitions between two event loop iterations.
 */
public final class MetricTable {

    /** An estimate for a series in Prometheus's text format, without its label values. */
    private static final int SERIES_BYTES = 80;

    private final MetricColumns columns;
    private final List<Row> rows = new ArrayList<>();

    MetricTable(MetricColumns columns) {
        this.columns = columns;
    }

    /**
     * The gauge values of one object, such as a partition.
     *
     * @param tags the values of the tags
     * @param values the gauges
     */
    public record Row(String[] tags, long[] values) {
    }

    /** The names of the gauges. */
    public MetricColumns columns() {
        return columns;
    }

    /** The objects. */
    public List<Row> rows() {
        return rows;
    }

    /** Adds an object, which no other shard reports. */
    public void add(String[] tags, long... values) {
        rows.add(new Row(tags, values));
    }

    /**
     * Removes rows until the table's text form fits into a size limit. Rows with the same first tag, such as a group
     * id, are removed together, starting with the tag whose rows are largest.
     *
     * @return the number of series that were removed
     */
    long trimTo(long maxBytes) {
        Map<String, Long> bytesByTag = new LinkedHashMap<>();
        long totalBytes = 0;
        Map<String, Integer> labelBytes = new LinkedHashMap<>();
        for (Row row : rows) {
            long seriesBytes = SERIES_BYTES;
            for (String tag : row.tags) {
                seriesBytes += labelBytes.computeIfAbsent(tag, unseen -> PrometheusText.maxBytes(List.of(unseen)));
            }
            long rowBytes = row.values.length * seriesBytes;
            bytesByTag.merge(row.tags[0], rowBytes, Long::sum);
            totalBytes += rowBytes;
        }
        if (totalBytes <= maxBytes) {
            return 0;
        }
        List<String> smallestFirst = new ArrayList<>(bytesByTag.keySet());
        smallestFirst.sort(Comparator.comparingLong(tag -> bytesByTag.getOrDefault(tag, 0L)));
        while (totalBytes > maxBytes) {
            totalBytes -= requireNonNull(bytesByTag.remove(smallestFirst.removeLast()));
        }
        long rowsBefore = rows.size();
        rows.removeIf(row -> !bytesByTag.containsKey(row.tags[0]));
        return (rowsBefore - rows.size()) * columns.names().size();
    }

    void addAll(MetricTable other) {
        rows.addAll(other.rows);
    }
}
