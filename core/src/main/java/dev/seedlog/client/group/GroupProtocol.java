package dev.seedlog.client.group;

/** The assignors of {@code partition.assignment.strategy}. */
public enum GroupProtocol {
    /** Eager: members revoke all partitions before a rebalance. Topics are divided into ranges. */
    RANGE("range", false, new RangeAssignor()),
    /** Cooperative: members keep the partitions that do not move (KIP-429). */
    COOPERATIVE_STICKY("cooperative-sticky", true, new CooperativeStickyAssignor());

    private final String wireName;
    private final boolean cooperative;
    private final GroupAssignor assignor;

    GroupProtocol(String wireName, boolean cooperative, GroupAssignor assignor) {
        this.wireName = wireName;
        this.cooperative = cooperative;
        this.assignor = assignor;
    }

    /** The assignor's name in JoinGroup requests. */
    public String wireName() {
        return wireName;
    }

    /** Whether members keep partitions during a rebalance. */
    public boolean cooperative() {
        return cooperative;
    }

    GroupAssignor assignor() {
        return assignor;
    }
}
