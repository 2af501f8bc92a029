/**
 * Serialization of Kafka protocol messages.
 *
 * <p>The message classes are generated at build time from Kafka's published definitions (see
 * {@code specs/protocol/README.md}). The {@code message} subpackage contains requests, responses, headers and control
 * records; {@code metadata} contains the {@code __cluster_metadata} records; {@code coordinator} contains the
 * coordinator records; and {@code storage} contains file formats.
 *
 * <p>Code that is shared by several APIs accesses topics and partitions through {@link dev.seedlog.wire.RequestTopics}
 * and {@link dev.seedlog.wire.ResponseTopics}. A response with a top-level error code has the factory method
 * {@code ofError}.
 */
@NullMarked
package dev.seedlog.wire;

import org.jspecify.annotations.NullMarked;
