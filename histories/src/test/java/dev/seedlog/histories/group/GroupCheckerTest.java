package dev.seedlog.histories.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Lines;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each violation of a group's guarantees, next to a valid history that is nearly the same. */
class GroupCheckerTest {

    private static final String BEYOND = "n info beyond-budget nil";
    private static final String DELETE = "9 delete-group {:group \"g\"} -> {:group \"g\", :keys []}";
    private static final String A_1 = assigned(0, "a", 1, "0");
    private static final String B_1 = assigned(1, "b", 1, "1");
    private static final String B_2 = assigned(1, "b", 2, "0");
    private static final String JOIN_A = joined(0, "a");
    private static final String JOIN_B = joined(1, "b");

    private static List<HistoryViolation> violations(String... lines) {
        GroupChecker checker = new GroupChecker();
        Lines.feed(checker, lines);
        return checker.finish();
    }

    private static void valid(String... lines) {
        assertEquals(List.of(), violations(lines));
    }

    private static void shows(String anomaly, String... lines) {
        List<HistoryViolation> found = violations(lines);
        assertEquals(List.of(anomaly), found.stream().map(HistoryViolation::anomaly).distinct().toList(),
                found.toString());
    }

    private static String member(String member, int generation, String more) {
        return "{:group \"g\", :member \"" + member + "\", :generation " + generation + more + "}";
    }

    private static String assigned(int process, String member, int generation, String keys) {
        return process + " group-assign " + member(member, generation, "") + " -> "
                + member(member, generation, ", :keys [" + keys + "]");
    }

    private static String revoked(int process, String member, int generation, String keys) {
        String value = member(member, generation, ", :keys [" + keys + "]");
        return process + " group-revoke " + value + " -> " + value;
    }

    private static String commit(int process, String type, String member, int generation, int offset) {
        String value = "commit " + member(member, generation, ", :offsets {0 " + offset + "}");
        return type.equals("ok") ? process + " " + value + " -> " + value.substring("commit ".length())
                : process + " " + type + " " + value;
    }

    private static String fetched(int process, String member, int generation, String offset) {
        return process + " fetch-committed " + member(member, generation, ", :keys [0]") + " -> "
                + member(member, generation, ", :offsets {0 " + offset + "}");
    }

    @Test
    void aCorrectGroupIsValid() {
        valid(A_1, B_1, fetched(0, "a", 1, "nil"), commit(0, "ok", "a", 1, 5), commit(0, "ok", "a", 1, 7),
                revoked(0, "a", 1, "0"), B_2, fetched(1, "b", 2, "7"), commit(1, "ok", "b", 2, 8));
    }

    @Test
    void aPartitionHasOneOwnerInAGeneration() {
        shows("group-overlap", A_1, assigned(1, "b", 1, "0"));
        valid(A_1, B_2);
        valid(A_1, B_1);
        valid(A_1, revoked(0, "a", 1, "0"), assigned(1, "b", 1, "0"));
        valid(A_1, assigned(0, "a", 1, "0"));
    }

    @Test
    void deletedAndEmptiedGroupsRestartTheirGenerations() {
        valid(A_1, DELETE, assigned(1, "b", 1, "0"));
        valid(A_1, "0 invoke crash nil", "0 info crash nil", assigned(1, "b", 1, "0"));
        shows("group-overlap", A_1, "3 invoke crash nil", "3 info crash nil", assigned(1, "b", 1, "0"));
    }

    @Test
    void theGenerationOfAMemberNeverDecreases() {
        shows("nonmonotonic-generation", B_2, B_1);
        valid(B_1, B_2);
        valid(B_2, assigned(0, "a", 1, "1"));
    }

    @Test
    void noCommitOfAnEarlierGenerationSucceeds() {
        shows("stale-commit", A_1, B_2, commit(0, "ok", "a", 1, 5));
        valid(A_1, B_2, commit(0, "invoke", "a", 1, 5), commit(0, "fail", "a", 1, 5));
        valid(A_1, commit(0, "invoke", "a", 1, 5), B_2, commit(0, "ok", "a", 1, 5).replaceFirst(" commit .* -> ",
                " ok commit "));
        valid(B_2, DELETE, A_1, commit(0, "ok", "a", 1, 5));
    }

    @Test
    void anAssignmentMayArriveAfterThatOfALaterGeneration() {
        shows("stale-commit", B_2, A_1, commit(0, "ok", "a", 1, 5));
        valid(B_2, "1 invoke crash nil", "1 info crash nil", A_1, commit(0, "ok", "a", 1, 5));
        valid(B_2, revoked(1, "b", 2, "0"), A_1, commit(0, "ok", "a", 1, 5));
    }

    /** Seed 956251868209: the group expired, and its generations restarted. */
    @Test
    void aMemberWithoutPartitionsMayLeaveWithoutARevocation() {
        valid(assigned(1, "b", 2, ""), A_1, commit(0, "ok", "a", 1, 5));
        shows("stale-commit", A_1, assigned(1, "b", 2, ""), commit(0, "ok", "a", 1, 5));
    }

    @Test
    void aCommittedOffsetDoesNotDecrease() {
        shows("nonmonotonic-commit", A_1, commit(0, "ok", "a", 1, 5), commit(0, "ok", "a", 1, 4));
        valid(A_1, commit(0, "ok", "a", 1, 5), commit(0, "ok", "a", 1, 5));
        String reset = "9 reset-offsets {:group \"g\", :offsets {0 2}} -> {:group \"g\", :offsets {0 2}}";
        valid(A_1, commit(0, "ok", "a", 1, 5), reset, commit(0, "ok", "a", 1, 4));
        shows("nonmonotonic-commit", A_1, reset, commit(0, "ok", "a", 1, 5), commit(0, "ok", "a", 1, 4));
    }

    @Test
    void aCommitWithUnknownOutcomeMayApplyLaterInItsGeneration() {
        String[] late = {A_1, commit(5, "invoke", "a", 1, 3), commit(5, "info", "a", 1, 3), commit(0, "ok", "a", 1, 5),
            "", commit(1, "ok", "b", 2, 4)};
        late[4] = fetched(1, "b", 2, "3");
        valid(late);
        late[3] = commit(0, "ok", "a", 2, 5);
        shows2("lost-commit", "nonmonotonic-commit", late);
        shows("lost-commit", A_1, commit(0, "ok", "a", 1, 3), commit(0, "ok", "a", 1, 5), fetched(1, "b", 2, "3"));
    }

    private static void shows2(String one, String other, String... lines) {
        assertEquals(List.of(one, other), violations(lines).stream().map(HistoryViolation::anomaly).toList());
    }

    @Test
    void aFetchReturnsTheLastCommit() {
        shows("lost-commit", A_1, commit(0, "ok", "a", 1, 5), B_2, fetched(1, "b", 2, "nil"));
        valid(A_1, commit(0, "ok", "a", 1, 5), B_2, fetched(1, "b", 2, "5"));
        valid(A_1, commit(0, "invoke", "a", 1, 5), commit(0, "info", "a", 1, 5), B_2, fetched(1, "b", 2, "nil"));
        valid(A_1, commit(0, "invoke", "a", 1, 5), commit(0, "info", "a", 1, 5), B_2, fetched(1, "b", 2, "5"));
        valid(A_1, commit(0, "ok", "a", 1, 5), DELETE, fetched(1, "b", 2, "nil"));
        shows("lost-commit", A_1, commit(0, "ok", "a", 1, 5), DELETE, A_1, commit(0, "ok", "a", 1, 6),
                fetched(1, "b", 2, "nil"));
    }

    /** Seed 17006639: a topic was created while the group was being deleted. */
    @Test
    void aDeletionMayRemoveAConcurrentCommit() {
        String invoked = "9 invoke delete-group {:group \"g\", :keys []}";
        String[] lines = {A_1, invoked, commit(0, "ok", "a", 1, 5), invoked.replace("invoke", "ok"),
            fetched(1, "b", 2, "nil")};
        valid(lines);
        lines[3] = invoked.replace("invoke", "info");
        valid(lines);
        lines[3] = invoked.replace("invoke", "fail");
        shows("lost-commit", lines);
    }

    /** Seed 23009627: the results of the deletion and of the commit after it were unknown. */
    @Test
    void aSmallerGenerationMayFollowAnUncertainDeletion() {
        String deleted = "9 invoke delete-group {:group \"g\", :keys []}";
        String[] lines = {assigned(0, "a", 8, "0"), commit(0, "ok", "a", 8, 5), deleted,
            deleted.replace("invoke", "info"), commit(5, "invoke", "b", 4, 7), commit(5, "info", "b", 4, 7),
            fetched(1, "b", 5, "7")};
        valid(lines);
        lines[3] = deleted.replace("invoke", "fail");
        shows("lost-commit", lines);
    }

    @Test
    void aFetchReturnsOnlyCommittedOffsets() {
        shows("uncommitted-offset", A_1, commit(0, "ok", "a", 1, 5), fetched(1, "b", 2, "6"));
        shows("uncommitted-offset", A_1, commit(0, "invoke", "a", 1, 6), commit(0, "fail", "a", 1, 6),
                fetched(1, "b", 2, "6"));
        shows("uncommitted-offset", fetched(1, "b", 2, "0"));
    }

    private static String joined(int process, String member) {
        return process + " group-join " + withoutEpoch(member) + " -> " + withoutEpoch(member);
    }

    private static String withoutEpoch(String member) {
        return "{:group \"g\", :member \"" + member + "\", :keys []}";
    }

    private static String heartbeatLost(String type, String member) {
        return "7 " + type + " group-heartbeat " + withoutEpoch(member);
    }

    @Test
    void twoUnfencedMembersNeverOwnAPartitionConcurrently() {
        String[] lines = {JOIN_A, JOIN_B, A_1, B_2, commit(0, "ok", "a", 1, 5), commit(1, "ok", "b", 2, 5)};
        shows("group-overlap", lines);
        lines[1] = joined(2, "c");
        shows("group-overlap", lines);
        // The old owner may have been fenced, or the new one before its assignment arrived.
        valid(JOIN_A, JOIN_B, A_1, commit(0, "ok", "a", 1, 5), B_2, commit(1, "ok", "b", 2, 5));
        valid(JOIN_A, JOIN_B, A_1, B_2, commit(0, "ok", "a", 1, 5));
        valid(JOIN_A, JOIN_B, A_1, revoked(0, "a", 1, "0"), B_2, commit(0, "ok", "a", 1, 5),
                commit(1, "ok", "b", 2, 5));
    }

    @Test
    void anEpochSaysNothingAboutOtherMembers() {
        valid(JOIN_A, JOIN_B, A_1, assigned(1, "b", 2, "1"), commit(0, "ok", "a", 1, 5));
        valid(JOIN_A, JOIN_B, A_1, assigned(1, "b", 1, "0"));
    }

    @Test
    void aLateHeartbeatMayReleaseALaterPartition() {
        String sent = heartbeatLost("invoke", "a");
        String lost = heartbeatLost("info", "a");
        valid(JOIN_A, JOIN_B, sent, lost, A_1, B_2, commit(0, "ok", "a", 1, 5), commit(1, "ok", "b", 2, 4));
        shows("group-overlap", JOIN_A, JOIN_B, A_1, sent, lost, B_2, commit(0, "ok", "a", 1, 5),
                commit(1, "ok", "b", 2, 5));
    }

    @Test
    void aFencedClassicMemberMayJoinAgainUnderItsId() {
        valid(JOIN_B, A_1, B_2, commit(1, "ok", "b", 2, 9), revoked(1, "b", 2, "0"), commit(0, "ok", "a", 3, 5),
                assigned(0, "a", 3, "0"), commit(0, "ok", "a", 3, 5));
    }

    @Test
    void anEpochDecreasesOnlyWithAJoin() {
        shows("nonmonotonic-generation", JOIN_B, B_2, B_1);
        valid(JOIN_B, B_2, JOIN_B, B_1);
    }

    @Test
    void anOldEpochCommitsNoRevokedPartition() {
        String revoked = revoked(0, "a", 1, "0");
        String next = assigned(0, "a", 2, "1");
        shows("stale-commit", JOIN_A, A_1, revoked, next, commit(0, "ok", "a", 1, 5));
        valid(JOIN_A, A_1, revoked, next, commit(0, "ok", "a", 2, 5));
        valid(JOIN_A, A_1, revoked, commit(0, "ok", "a", 1, 5), next);
        valid(JOIN_A, A_1, assigned(0, "a", 2, "0"), commit(0, "ok", "a", 1, 5));
        valid(JOIN_A, A_1, revoked + " | :lost? true", next, commit(0, "ok", "a", 1, 5));
    }

    @Test
    void offsetsSurviveAConversion() {
        String[] lines = {A_1, commit(0, "ok", "a", 1, 5), revoked(0, "a", 1, "0"), JOIN_B, B_2,
            fetched(1, "b", 2, "5"), commit(1, "ok", "b", 2, 6)};
        valid(lines);
        lines[6] = commit(1, "ok", "b", 2, 4);
        shows("nonmonotonic-commit", lines);
        lines[6] = fetched(1, "b", 2, "nil");
        shows("lost-commit", lines);
    }

    @Test
    void aCommitWithUnknownOutcomeMayApplyInALaterEpoch() {
        String[] lines = {JOIN_A, JOIN_B, A_1, commit(5, "invoke", "a", 1, 3), commit(5, "info", "a", 1, 3),
            assigned(0, "a", 2, "0"), commit(0, "ok", "a", 2, 5), assigned(1, "b", 3, "0"), fetched(1, "b", 3, "3")};
        valid(lines);
        lines[4] = commit(5, "fail", "a", 1, 3);
        shows("uncommitted-offset", lines);
    }

    @Test
    void ignoresOperationsBeyondTheFaultBudget() {
        valid(A_1, commit(0, "ok", "a", 1, 5), BEYOND, assigned(1, "b", 1, "0"), fetched(1, "b", 1, "nil"),
                commit(1, "ok", "b", 1, 2));
        shows("group-overlap", A_1, assigned(1, "b", 1, "0"), BEYOND);
    }

    @Test
    void checksTheLastOfManyCommits() {
        String[] lines = new String[2002];
        lines[0] = A_1;
        for (int i = 1; i <= 2000; i++) {
            lines[i] = commit(0, "ok", "a", 1, i);
        }
        lines[2001] = fetched(1, "b", 2, "2000");
        valid(lines);
        lines[2001] = fetched(1, "b", 2, "1999");
        shows("lost-commit", lines);
        lines[2001] = fetched(1, "b", 2, "nil");
        shows("lost-commit", lines);
        lines[2001] = commit(0, "ok", "a", 1, 3);
        shows("nonmonotonic-commit", lines);
    }
}
