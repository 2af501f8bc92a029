/**
 * Loads a log from its partition directory after a clean shutdown or a crash. Start reading at
 * {@link dev.seedlog.log.recovery.LogRecovery}. {@link dev.seedlog.log.recovery.CorruptBatchDiscarder} discards corrupt
 * batches from a log while the broker is stopped.
 */
@NullMarked
package dev.seedlog.log.recovery;

import org.jspecify.annotations.NullMarked;
