/**
 * Kafka protocol framing, in which each message is preceded by a four-byte size, and the channels that send framed
 * requests to other nodes.
 */
@NullMarked
package dev.seedlog.wire.frame;

import org.jspecify.annotations.NullMarked;
