/**
 * Generates the immutable message classes of {@code dev.seedlog.wire} from Kafka's published message definitions at
 * build time.
 *
 * <p>{@code WireGenerator} is the entry point. The parsers read and validate the JSON definitions, and each emitter
 * generates one part of a class. This package depends on no other Seedlog code, because it runs before the core module
 * is compiled.
 */
@NullMarked
package dev.seedlog.generator;

import org.jspecify.annotations.NullMarked;
