/**
 * Implements {@code dev.seedlog.env} on the real operating system. This package contains the node, its event loops,
 * clocks and random number source. The subpackages provide networking, disk access, object stores and TLS certificates.
 *
 * <p>{@link dev.seedlog.real.RealNode} starts a node with one thread per shard. A shard is a single-threaded event
 * loop, and one iteration of the loop is called a turn. Helper threads perform flushes, prefetches, DNS lookups and TLS
 * handshakes, and post the results to the shard's inbox. The only other state shared between threads is the mailboxes
 * between shards, and each file's reference count and truncation counter.
 */
@NullMarked
package dev.seedlog.real;

import org.jspecify.annotations.NullMarked;
