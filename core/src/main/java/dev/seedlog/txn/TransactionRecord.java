package dev.seedlog.txn;

import dev.seedlog.wire.coordinator.TransactionLogValue;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __transaction_state}.
 *
 * @param transactionalId the key
 * @param value the new state of the id; null if the id is removed (a tombstone)
 */
public record TransactionRecord(String transactionalId, @Nullable TransactionLogValue value) {
}
