/**
 * The metrics of a shard: {@link dev.seedlog.metric.Meter} and {@link dev.seedlog.metric.MetricHistogram}, under the
 * names of Kafka's metrics ({@link dev.seedlog.metric.MetricName}).
 *
 * <p>Only the shard reads its counters, so it counts without locks. On request it writes a {@link
 * dev.seedlog.metric.MetricReport}; another thread adds up the reports of all shards.
 */
@NullMarked
package dev.seedlog.metric;

import org.jspecify.annotations.NullMarked;
