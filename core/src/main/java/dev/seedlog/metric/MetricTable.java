package dev.seedlog.metric;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the gauges of many objects, such as partitions, with one row per object. A row needs only a few small
 * allocations, so a shard can report thousands of partitions between two event loop iterations.
 */
public final class MetricTable {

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

    void addAll(MetricTable other) {
        rows.addAll(other.rows);
    }
}
