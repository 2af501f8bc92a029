package dev.seedlog.group.modern;

/** A member's progress towards its target assignment. {@link Reconciliation} defines the transitions. */
public enum MemberState {
    /** The member has all partitions of the target of its epoch. */
    STABLE,
    /** The member must revoke partitions before it gets the next epoch. */
    UNREVOKED,
    /** The member waits for partitions that others still own. */
    UNRELEASED;

    /**
     * The state with a position in this enum, as records count it. A state of a later release becomes UNRELEASED, so
     * that the next heartbeat reconciles the member.
     */
    public static MemberState of(int ordinal) {
        return ordinal >= 0 && ordinal < values().length ? values()[ordinal] : UNRELEASED;
    }
}
