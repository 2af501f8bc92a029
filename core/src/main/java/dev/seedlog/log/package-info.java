/**
 * Stores partition logs in Kafka's on-disk format, so that Kafka and Seedlog can open each other's logs.
 *
 * <p>This package is the basic log. Read its classes in this order:
 *
 * <ol>
 *   <li>{@link dev.seedlog.log.PartitionLog} is the interface, and {@code OrderedOffsets} defines the offsets.
 *   <li>{@code LogAppender} appends batches, and {@code FlushTracker} makes them durable.
 *   <li>{@code LogReader} finds batches, and {@code PageCacheTracker} keeps reads from blocking on the disk.
 *   <li>{@code Retention} deletes the oldest records, and {@code LogTruncation} removes the newest records.
 *   <li>{@code LogStorage} connects these components.
 * </ol>
 *
 * <p>The basic log is built from these subpackages:
 *
 * <ul>
 *   <li>{@code config}, {@code append}, {@code file}: settings, append results, metadata files and file names
 *   <li>{@code segment}, {@code epoch}, {@code producer}: segments and indexes, leader epochs, and producer state
 *   <li>{@code integrity}: the files that should exist, and the offsets that are known to be corrupt
 * </ul>
 *
 * <p>The other subpackages build on the basic log, which does not depend on them:
 *
 * <ul>
 *   <li>{@code compaction}, {@code tier}: log compaction and tiered storage
 *   <li>{@code scrub}, {@code repair}, {@code quarantine}: finding corruption, repairing it, and cleaning up afterwards
 *   <li>{@code recovery}, {@code directory}: loading logs, and managing log directories and the moves between them
 * </ul>
 *
 * <p>Only this package changes a log's offsets. The subpackages request changes through {@code LogStorage}.
 *
 * <p>Each log belongs to one shard, a single-threaded event loop, so no method blocks on an fsync. Long operations are
 * state machines with an {@code advance()} method that performs a bounded slice of work per call.
 */
@NullMarked
package dev.seedlog.log;

import org.jspecify.annotations.NullMarked;
