package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.group.GroupProtocol;
import java.util.List;

/**
 * The ways in which a group member changes during a run. All but the subscription by names need the consumer protocol.
 *
 * @param protocols each start of the member draws one; empty for that of its group settings
 * @param regexPercent the share of subscriptions by regular expression
 * @param meanSubscriptionNanos the mean time until it subscribes to another subset of its topics; 0 for never
 * @param meanRevokeNanos the mean time that it needs to revoke partitions
 * @param commitsStaleOffsets whether it commits revoked partitions with their old epoch, which must fail
 */
public record MemberBehavior(List<GroupProtocol> protocols, int regexPercent, long meanSubscriptionNanos,
        long meanRevokeNanos, boolean commitsStaleOffsets) {

    /** A member that keeps its protocol and its subscription, and revokes at once. */
    public static final MemberBehavior STEADY = new MemberBehavior(List.of(), 0, 0, 0, false);

    /** Copies the list. */
    public MemberBehavior {
        protocols = List.copyOf(protocols);
    }
}
