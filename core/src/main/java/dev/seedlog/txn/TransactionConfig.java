package dev.seedlog.txn;

/**
 * The settings of transactions.
 *
 * @param maxTimeoutMs the longest allowed timeout of a producer ({@code transaction.max.timeout.ms})
 * @param timeoutCheckIntervalMs the interval between checks for timed-out transactions ({@code
 *     transaction.abort.timed.out.transaction.cleanup.interval.ms})
 * @param idExpirationMs the retention time of ids without transactions ({@code transactional.id.expiration.ms})
 * @param idExpirationCheckIntervalMs the interval between removals of expired ids ({@code
 *     transaction.remove.expired.transaction.cleanup.interval.ms})
 */
public record TransactionConfig(int maxTimeoutMs, long timeoutCheckIntervalMs, long idExpirationMs,
        long idExpirationCheckIntervalMs) {
}
