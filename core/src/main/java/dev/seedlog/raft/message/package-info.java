/**
 * Converts between the messages of the kernel and those of the protocol, with one class for each API, and encodes the
 * control records of the metadata log.
 *
 * <p>The kernel only handles requests about the single partition of {@code __cluster_metadata}. The driver responds to
 * others with INVALID_REQUEST.
 */
@NullMarked
package dev.seedlog.raft.message;

import org.jspecify.annotations.NullMarked;
