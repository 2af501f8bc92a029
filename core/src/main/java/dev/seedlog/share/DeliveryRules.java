package dev.seedlog.share;

import dev.seedlog.base.Nanos;

/**
 * The share group settings that control how records are locked, redelivered and archived.
 *
 * @param deliveryLimit {@code share.delivery.count.limit}
 * @param maxLocks {@code share.partition.max.record.locks}: how far beyond the start offset new records may be acquired
 * @param lockDurationMs {@code share.record.lock.duration.ms}
 * @param mayRenew {@code share.renew.acknowledge.enable}
 * @param hasDeadLetters whether records that fail go to a dead-letter topic before they are archived
 */
public record DeliveryRules(int deliveryLimit, int maxLocks, int lockDurationMs, boolean mayRenew,
        boolean hasDeadLetters) {

    /** The expiry time of a lock that is acquired now. */
    long lockDeadlineNanos(long nowNanos) {
        return nowNanos + Nanos.ofMillis(lockDurationMs);
    }

    /** The state of a record that is not delivered again, although no member has accepted it. */
    RecordState failedState() {
        return hasDeadLetters ? RecordState.ARCHIVING : RecordState.ARCHIVED;
    }

    /** Whether this delivery count suggests a poison record, which crashes every consumer that receives it. */
    boolean isSuspect(int deliveryCount) {
        return deliveryCount >= Math.max(2, (deliveryLimit + 1) / 2);
    }
}
