package dev.seedlog.group.modern;

import org.jspecify.annotations.Nullable;

/**
 * Moves a member one step towards its target, so that no partition ever has two owners (KIP-848). The first row that
 * applies decides:
 *
 * <table>
 * <caption>The next state of a member</caption>
 * <tr><th>the member</th><th>state</th><th>epoch</th><th>partitions</th></tr>
 * <tr><td>may own one that it was asked to revoke</td><td>UNREVOKED</td><td>its own</td><td>unchanged</td></tr>
 * <tr><td>may own one outside its target</td><td>UNREVOKED</td><td>its own</td><td>revokes those</td></tr>
 * <tr><td>lacks one that another member owns</td><td>UNRELEASED</td><td>the target's</td><td>gets the others</td></tr>
 * <tr><td>otherwise</td><td>STABLE</td><td>the target's</td><td>the target</td></tr>
 * </table>
 *
 * <p>The first row holds even if the target has returned the partition to the member in the meantime (KAFKA-16147).
 */
public final class Reconciliation {

    private Reconciliation() {
    }

    /**
     * The next assignment of a member. Its previous epoch stays.
     *
     * @param claimed the partitions that the member says it owns; null if it does not say. A claim only delays the
     *     release of the member's own partitions, and never gains one.
     * @param isUnreleased selects the partitions that the member cannot get yet
     */
    public static <K extends Comparable<K>> CurrentAssignment<K> next(CurrentAssignment<K> current, int targetEpoch,
            Assignment<K> target, @Nullable Assignment<K> claimed, Assignment.Filter<K> isUnreleased) {
        if (mayOwnAny(current.revoking(), claimed)) {
            return current;
        }
        Assignment<K> kept = current.assigned().filter(target::contains);
        Assignment<K> surplus = current.assigned().minus(kept);
        if (mayOwnAny(surplus, claimed)) {
            return new CurrentAssignment<>(current.epoch(), current.previousEpoch(), MemberState.UNREVOKED, kept,
                    surplus);
        }
        Assignment<K> missing = target.minus(kept);
        Assignment<K> released = missing.filter((topic, partition) -> !isUnreleased.test(topic, partition));
        MemberState state = released.size() == missing.size() ? MemberState.STABLE : MemberState.UNRELEASED;
        return new CurrentAssignment<>(targetEpoch, current.previousEpoch(), state,
                kept.plus(released.atEpoch(targetEpoch)), Assignment.empty());
    }

    private static <K extends Comparable<K>> boolean mayOwnAny(Assignment<K> partitions,
            @Nullable Assignment<K> claimed) {
        return claimed == null ? !partitions.isEmpty() : partitions.anyMatch(claimed::contains);
    }
}
