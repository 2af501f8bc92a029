package dev.seedlog.share;

import dev.seedlog.base.Nanos;

/**
 * The settings of a share group that decide the fate of its records.
 *
 * @param deliveryLimit {@code share.delivery.count.limit}
 * @param maxLocks {@code share.partition.max.record.locks}: the distance that new records may have from the start
 * @param lockDurationMs {@code share.record.lock.duration.ms}
 * @param mayRenew {@code share.renew.acknowledge.enable}
 * @param hasDeadLetters whether records that fail go to a dead-letter topic before they are archived
 */
public record DeliveryRules(int deliveryLimit, int maxLocks, int lockDurationMs, boolean mayRenew,
        boolean hasDeadLetters) {

    /** The time at which a lock expires that begins now. */
    long lockDeadlineNanos(long nowNanos) {
        return nowNanos + Nanos.ofMillis(lockDurationMs);
    }

    /** The state of a record that is not delivered again, although no member has accepted it. */
    RecordState failedState() {
        return hasDeadLetters ? RecordState.ARCHIVING : RecordState.ARCHIVED;
    }

    /** Whether a record that was delivered so often may be a poison record, which ends each member that gets it. */
    boolean isSuspect(int deliveryCount) {
        return deliveryCount >= Math.max(2, (deliveryLimit + 1) / 2);
    }
}
