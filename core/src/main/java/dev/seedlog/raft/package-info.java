/**
 * Kafka's Raft for the metadata log (KIP-595), with snapshots (KIP-630), pre-vote (KIP-996) and dynamic voters
 * (KIP-853), as a state machine without I/O.
 *
 * <p>{@link dev.seedlog.raft.RaftKernel} is the entry: {@code step(input, now)} returns effects and the time of the
 * next call. Its only other inputs are {@link dev.seedlog.raft.RaftLogView} and a random stream for jitter. A driver
 * executes the effects, in order, before the next step.
 */
@NullMarked
package dev.seedlog.raft;

import org.jspecify.annotations.NullMarked;
