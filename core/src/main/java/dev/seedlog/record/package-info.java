/**
 * Kafka's record batch format, magic 2 (KIP-98; control records: KIP-595, KIP-630). Batches are read, validated and
 * changed in place. {@link dev.seedlog.record.BatchBuilder} creates new batches.
 */
@NullMarked
package dev.seedlog.record;

import org.jspecify.annotations.NullMarked;
