/**
 * The log of a partition, in Kafka's file formats: Kafka opens what Seedlog wrote, and the reverse.
 *
 * <p>Begin with {@link dev.seedlog.log.PartitionLog}. The packages below this one, each using only those before it:
 * <ul>
 * <li>{@code config}, {@code append}, {@code file}: settings, results of appends, small files and their names
 * <li>{@code segment}: segments and their indexes
 * <li>{@code producer}: idempotent producers and transactions
 * <li>this package: appends, reads, flushes, truncation and retention of one log; finding and repairing its damage
 * <li>{@code recovery} loads a log, {@code compaction} compacts it
 * <li>{@code directory}: log directories with their checkpoints and locks
 * </ul>
 *
 * <p>Only this package sees the state of a log. Recovery returns a {@link dev.seedlog.log.RecoveredState}, and
 * compaction works through a {@link dev.seedlog.log.CompactableLog}.
 *
 * <p>No call blocks on the disk's flushes. Work that takes several steps is a state and an {@code advance()} method.
 */
@NullMarked
package dev.seedlog.log;

import org.jspecify.annotations.NullMarked;
