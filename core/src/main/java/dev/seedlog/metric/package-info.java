/**
 * Per-shard metrics, such as {@link dev.seedlog.metric.Meter} and {@link dev.seedlog.metric.MetricHistogram}, which are
 * reported under Kafka's metric names ({@link dev.seedlog.metric.MetricName}).
 *
 * <p>Each shard (an event loop thread) is the only reader of its counters, so the counters need no locks. When metrics
 * are requested, each shard writes a {@link dev.seedlog.metric.MetricReport}, and another thread merges the reports.
 */
@NullMarked
package dev.seedlog.metric;

import org.jspecify.annotations.NullMarked;
