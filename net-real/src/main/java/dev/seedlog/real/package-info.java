/**
 * Implements {@code dev.seedlog.env} with the operating system. This package has the node, its event loops, clocks and
 * random numbers. The packages below it have the network, the disk, object stores and the certificates.
 *
 * <p>{@link dev.seedlog.real.RealNode} starts a node with one thread for each shard, and further ones for flushes,
 * prefetches, DNS and TLS handshakes. They pass results to the shard's inbox. Nothing else is shared except the
 * mailboxes between shards and the reference counts and generations of files.
 */
@NullMarked
package dev.seedlog.real;

import org.jspecify.annotations.NullMarked;
