package dev.seedlog.group.modern;

import java.util.Comparator;
import java.util.Locale;

/** Identifies a session or rebalance timer. When the timer expires, the member is removed from the group. */
record MemberTimer(Kind kind, String groupId, String memberId) implements Comparable<MemberTimer> {

    private static final Comparator<MemberTimer> ORDER = Comparator.comparing(MemberTimer::kind)
            .thenComparing(MemberTimer::groupId).thenComparing(MemberTimer::memberId);

    /** The kinds of timers. */
    enum Kind {
        /** The time limit for the next heartbeat. */
        SESSION("session of member %s expired"),
        /** The time limit to revoke partitions; for a classic member, to join and to sync. */
        REBALANCE("member %s exceeded its rebalance timeout");

        private final String reason;

        Kind(String reason) {
            this.reason = reason;
        }
    }

    /** The reason for the rebalance after this timer. */
    String reason() {
        return String.format(Locale.ROOT, kind.reason, memberId);
    }

    @Override
    public int compareTo(MemberTimer other) {
        return ORDER.compare(this, other);
    }
}
