package dev.seedlog.txn;

/**
 * Transaction coordinator settings.
 *
 * @param maxTimeoutMs the maximum transaction timeout that a producer may request ({@code transaction.max.timeout.ms})
 * @param timeoutCheckIntervalMs the interval between checks for timed-out transactions ({@code
 *     transaction.abort.timed.out.transaction.cleanup.interval.ms})
 * @param idExpirationMs how long an idle transactional id is retained ({@code transactional.id.expiration.ms})
 * @param idExpirationCheckIntervalMs the interval between removals of expired ids ({@code
 *     transaction.remove.expired.transaction.cleanup.interval.ms})
 */
public record TransactionConfig(int maxTimeoutMs, long timeoutCheckIntervalMs, long idExpirationMs,
        long idExpirationCheckIntervalMs) {
}
