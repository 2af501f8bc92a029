package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.group.GroupProtocol;
import java.util.List;

/**
 * Describes how a group member changes during a run. A member that uses the classic protocol can only change the topic
 * names it subscribes to. All other behaviors require the consumer protocol (KIP-848).
 *
 * @param protocols the protocols from which the member picks at each start; if empty, the member uses the protocol in
 *     its group settings
 * @param regexPercent the percentage of subscriptions that use a regular expression
 * @param meanSubscriptionNanos the mean time until the member subscribes to another subset of its topics; 0 for never
 * @param meanRevokeNanos the mean time that the member takes to revoke partitions
 * @param commitsStaleOffsets whether the member commits offsets for revoked partitions using the old epoch; such
 *     commits must fail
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
