package dev.seedlog.group.classic;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a timer that belongs to a classic group or to one of its members.
 *
 * @param memberId null for a group-level timer
 */
record GroupTimer(Kind kind, String groupId, @Nullable String memberId) implements Comparable<GroupTimer> {
    private static final Comparator<GroupTimer> ORDER = Comparator.comparing(GroupTimer::kind)
            .thenComparing(GroupTimer::groupId)
            .thenComparing(GroupTimer::memberId, Comparator.nullsFirst(Comparator.naturalOrder()));

    /** The kinds of timers. */
    enum Kind {
        /** The session timeout of a member. */
        SESSION,
        /** The time limit for a client to join with the member id that it got. */
        PENDING_MEMBER,
        /** The rebalance timeout: the time limit for all members to join. Also the check of a converted group. */
        JOIN,
        /** The time limit for all members to send SyncGroup. */
        SYNC
    }

    static GroupTimer session(ClassicGroup group, String memberId) {
        return new GroupTimer(Kind.SESSION, group.id(), memberId);
    }

    static GroupTimer pendingMember(ClassicGroup group, String memberId) {
        return new GroupTimer(Kind.PENDING_MEMBER, group.id(), memberId);
    }

    static GroupTimer join(ClassicGroup group) {
        return new GroupTimer(Kind.JOIN, group.id(), null);
    }

    static GroupTimer sync(ClassicGroup group) {
        return new GroupTimer(Kind.SYNC, group.id(), null);
    }

    @Override
    public int compareTo(GroupTimer other) {
        return ORDER.compare(this, other);
    }
}
