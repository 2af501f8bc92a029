/**
 * The interfaces to the outside: time, randomness, network, disk, other shards. {@code net-real} implements them with
 * the operating system, {@code net-sim} with a simulation that depends on a seed. Both pass the same contract tests.
 *
 * <p>All objects belong to one shard and are only called on its thread. No call blocks, except that file operations may
 * wait for the disk.
 */
@NullMarked
package dev.seedlog.env;

import org.jspecify.annotations.NullMarked;
