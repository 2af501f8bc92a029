/**
 * The producer state of a log: deduplication of idempotent producers, open transactions, and their snapshots. Begin
 * with {@link dev.seedlog.log.producer.ProducerStateManager}.
 */
@NullMarked
package dev.seedlog.log.producer;

import org.jspecify.annotations.NullMarked;
