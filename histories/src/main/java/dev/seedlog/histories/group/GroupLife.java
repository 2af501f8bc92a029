package dev.seedlog.histories.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.histories.HistoryExcuse;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Violations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks a group's generations, with the members and partition assignments of each. Generations restart after the group
 * is deleted.
 */
final class GroupLife {

    /** The last assignment of a member. */
    private static final class Member {
        private final String id;
        private int process;
        private long generation = -1;
        private long assignedAt;
        /**
         * Whether the member may have left: it crashed, or it has no partitions and so reports no revocation. An empty
         * group may then have expired without an entry in the history.
         */
        private boolean mayHaveLeft;

        private Member(String id) {
            this.id = id;
        }
    }

    /** The last owner of a partition and its generation. */
    private record Owner(Member member, long generation, long since) {
    }

    /** A generation that a member joined. */
    private record Joined(long generation, long index) {
    }

    private final String group;
    private final Violations violations;
    private final Map<String, Member> members = new HashMap<>();
    private final Map<Long, Owner> owners = new HashMap<>();
    /**
     * The joins with the largest generations, newest last. Each older one is larger, so the largest one since any time
     * is found quickly.
     */
    private final List<Joined> largest = new ArrayList<>();

    GroupLife(String group, Violations violations) {
        this.group = group;
        this.violations = violations;
    }

    /** Restarts the generations. */
    void begin() {
        members.clear();
        owners.clear();
        largest.clear();
    }

    /** A member got its partitions. */
    void assigned(OpValue.Membership value, int process, long index) {
        Member member = members.computeIfAbsent(value.member(), Member::new);
        violations.reachedIf(HistorySituation.GENERATION_CHANGED,
                member.generation >= 0 && value.generation() != member.generation);
        if (value.generation() < member.generation) {
            violations.add(GroupAnomaly.NONMONOTONIC_GENERATION, HistoryViolation.NO_KEY, "member " + value.member()
                    + " of group " + group + " was in generation " + member.generation + " and then joined generation "
                    + value.generation(), member.assignedAt, index);
        }
        if (value.generation() != member.generation) {
            member.assignedAt = index;
        }
        member.process = process;
        member.generation = value.generation();
        member.mayHaveLeft = requireNonNull(value.keys()).isEmpty();
        while (!largest.isEmpty() && largest.getLast().generation <= value.generation()) {
            largest.removeLast();
        }
        largest.add(new Joined(value.generation(), index));
        violations.reachedIf(HistorySituation.GENERATION_SHARED,
                !requireNonNull(value.keys()).isEmpty() && owners.values().stream()
                        .anyMatch(other -> other.member != member && other.generation == value.generation()));
        for (long key : requireNonNull(value.keys())) {
            Owner owner = owners.put(key, new Owner(member, value.generation(), index));
            if (owner != null && owner.member != member && owner.generation == value.generation()
                    && owner.member.generation == owner.generation
                    && !violations.excuses(HistoryExcuse.GROUP_RESTART, owner.member.mayHaveLeft)) {
                violations.add(GroupAnomaly.OVERLAP, (int) key, "members " + owner.member.id + " and " + member.id
                        + " of group " + group + " both have the partition in generation " + value.generation(),
                        owner.since, index);
            }
        }
    }

    /** A member revoked partitions. */
    void revoked(OpValue.Membership value) {
        Member member = members.get(value.member());
        if (member != null) {
            requireNonNull(value.keys())
                    .forEach(key -> owners.computeIfPresent(key, (same, owner) -> owner.member == member
                            ? null : owner));
            member.mayHaveLeft |= owners.values().stream().noneMatch(owner -> owner.member == member);
        }
    }

    /** A process ended. */
    void crashed(int process) {
        members.values().forEach(member -> member.mayHaveLeft |= member.process == process);
    }

    /** The entry in which a member got a generation, or -1. */
    long assignedAt(String memberId, long generation) {
        Member member = members.get(memberId);
        return member == null || member.generation != generation ? -1 : member.assignedAt;
    }

    /**
     * The index of the entry in which any member joined a later generation, or -1. A join from before this member's
     * assignment counts only if the other member is still in the group, because the generations may otherwise have
     * restarted.
     */
    long overtakenAt(String memberId, long generation) {
        long since = assignedAt(memberId, generation);
        if (since < 0 || largest.get(0).generation <= generation) {
            return -1;
        }
        return largest.stream().filter(joined -> joined.index > since && joined.generation > generation)
                .mapToLong(Joined::index).findFirst().orElseGet(() -> members.values().stream()
                        .filter(member -> !member.mayHaveLeft && member.generation > generation)
                        .mapToLong(member -> member.assignedAt).min().orElse(-1));
    }
}
