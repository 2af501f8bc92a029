/**
 * The tagged fields (KIP-482) that Seedlog adds to Kafka's messages. The generator writes a record for each from
 * {@code extensions.json}; begin with {@link dev.seedlog.wire.extension.Extension}.
 *
 * <p>Kafka skips these fields and never sends them. So an absent field means "unknown", never "none", and the reader
 * then follows Kafka's rule. {@code specs/protocol/extensions.md} has that rule for each field.
 */
@NullMarked
package dev.seedlog.wire.extension;

import org.jspecify.annotations.NullMarked;
