/**
 * Record batches of magic 2 in Kafka's format (KIP-98; control records: KIP-595, KIP-630). They are read, validated and
 * changed in place. {@link dev.seedlog.record.BatchBuilder} creates new ones.
 */
@NullMarked
package dev.seedlog.record;

import org.jspecify.annotations.NullMarked;
