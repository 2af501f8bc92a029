/**
 * The interfaces through which broker code accesses time, randomness, the network, the disk and other shards.
 * {@code net-real} implements them on the operating system, and {@code net-sim} implements them as a deterministic
 * simulation driven by a seed. Both implementations pass the same contract tests.
 *
 * <p>Every object belongs to one shard (a single-threaded event loop) and is called only on that shard's thread. No
 * call blocks, except that file operations may wait for the disk.
 */
@NullMarked
package dev.seedlog.env;

import org.jspecify.annotations.NullMarked;
