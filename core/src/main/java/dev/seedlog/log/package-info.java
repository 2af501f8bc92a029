/**
 * Stores partition logs in Kafka's on-disk format, so that Kafka and Seedlog can open each other's logs.
 *
 * <p>Start reading at {@link dev.seedlog.log.PartitionLog}. The packages are layered, and each depends only on the
 * packages listed before it:
 *
 * <ul>
 *   <li>{@code config}, {@code append}, {@code file}: settings, append results, metadata files and file names
 *   <li>{@code segment}: segments and their indexes
 *   <li>{@code producer}: idempotent producer and transaction state
 *   <li>this package: appends, reads, flushing, truncation, retention, and corruption detection and repair for one log
 *   <li>{@code recovery}, {@code compaction}: log loading and log compaction
 *   <li>{@code directory}: log directories, including their checkpoints and locks
 * </ul>
 *
 * <p>A log's mutable state is private to this package. Recovery returns a {@link dev.seedlog.log.RecoveredState}, and
 * compaction works through a {@link dev.seedlog.log.CompactableLog}.
 *
 * <p>Each log belongs to one shard, a single-threaded event loop, so no method blocks on an fsync. Long operations are
 * state machines with an {@code advance()} method that performs a bounded slice of work per call.
 */
@NullMarked
package dev.seedlog.log;

import org.jspecify.annotations.NullMarked;
