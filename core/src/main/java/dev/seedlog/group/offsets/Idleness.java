package dev.seedlog.group.offsets;

import dev.seedlog.group.Group;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells which offsets of a group are idle, and since when (KIP-211). The offsets of a group are idle once its last
 * member has left. Those of clients without a group, and of topics without a subscription, are idle since their commit.
 *
 * @param emptySinceMs the time at which the last member left; {@link Long#MIN_VALUE} if only the commits count
 */
record Idleness(Predicate<String> subscription, long emptySinceMs) {

    /** Returns null if any offset may be in use, as it is while a transaction has offsets pending (KAFKA-19163). */
    static @Nullable Idleness of(Group group, PendingOffsets pending) {
        boolean isSimple = group.protocolType() == null;
        boolean isUseKnown = isSimple || group.isEmpty() || group.hasKnownSubscriptions();
        if (!group.commitsOffsets() || !isUseKnown || !pending.ofGroup(group.id()).isEmpty()) {
            return null;
        }
        if (!group.isEmpty()) {
            return new Idleness(group.subscription(), Long.MIN_VALUE);
        }
        return new Idleness(_ -> false, isSimple ? Long.MIN_VALUE : group.stateSinceMs());
    }

    boolean isIdle(String topic) {
        return !subscription.test(topic);
    }

    /** The time since which an offset of an {@linkplain #isIdle idle} topic has not been used. */
    long sinceMs(CommittedOffset offset) {
        return Math.max(emptySinceMs, offset.commitTimestampMs());
    }
}
