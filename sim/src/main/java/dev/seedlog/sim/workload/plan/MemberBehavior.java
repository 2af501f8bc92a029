package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.group.GroupProtocol;
import java.util.List;

/**
 * Describes how a group member changes during a run. Everything except changing a subscription by topic names requires
 * the consumer protocol.
 *
 * @param protocols the protocols from which the member picks at each start; if empty, the member uses the protocol in
 *     its group settings
 * @param regexPercent the percentage of subscriptions that use a regular expression
 * @param meanSubscriptionNanos the mean time until it subscribes to another subset of its topics; 0 for never
 * @param meanRevokeNanos the mean time that it needs to revoke partitions
 * @param commitsStaleOffsets whether it commits revoked partitions with their old epoch, which must fail
 */
public record MemberBehavior(List<GroupProtocol> protocols, int regexPercent, long meanSubscriptionNanos,
        long meanRevokeNanos, boolean commitsStaleOffsets) {

    /** A member that keeps its protocol and its subscription, and revokes immediately. */
    public static final MemberBehavior STEADY = new MemberBehavior(List.of(), 0, 0, 0, false);

    /** Copies the list. */
    public MemberBehavior {
        protocols = List.copyOf(protocols);
    }
}
