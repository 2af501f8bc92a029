/**
 * The tagged fields (KIP-482) that Seedlog adds to Kafka's messages. A Java record is generated for each field in
 * {@code extensions.json}. Start with {@link dev.seedlog.wire.extension.Extension}.
 *
 * <p>Kafka ignores these fields and never sends them. An absent field therefore means "unknown", never "none", and the
 * receiver falls back to Kafka's behavior. {@code specs/protocol/extensions.md} documents the fallback for each field.
 */
@NullMarked
package dev.seedlog.wire.extension;

import org.jspecify.annotations.NullMarked;
