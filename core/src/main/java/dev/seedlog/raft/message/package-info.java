/**
 * Converts between the Raft kernel's message types and Kafka's wire messages, with one class for each API, and encodes
 * the control records of the metadata log.
 *
 * <p>The kernel only handles requests about the single partition of {@code __cluster_metadata}. The driver responds to
 * requests for any other partition with INVALID_REQUEST.
 */
@NullMarked
package dev.seedlog.raft.message;

import org.jspecify.annotations.NullMarked;
