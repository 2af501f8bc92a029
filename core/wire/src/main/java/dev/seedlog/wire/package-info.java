/**
 * The encoding of the protocol's messages.
 *
 * <p>The messages are generated at build time from Kafka's published definitions, see {@code specs/protocol/README.md}:
 * requests, responses, headers and control records in {@code message}, the records of {@code __cluster_metadata} in
 * {@code metadata}, those of the coordinators' topics in {@code coordinator}, and file formats in {@code storage}.
 *
 * <p>Code for many APIs reaches topics and partitions through {@link dev.seedlog.wire.RequestTopics} and
 * {@link dev.seedlog.wire.ResponseTopics}. A response with a top-level error code has a factory {@code ofError}.
 */
@NullMarked
package dev.seedlog.wire;

import org.jspecify.annotations.NullMarked;
