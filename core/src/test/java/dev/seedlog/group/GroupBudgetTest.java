package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The budget of a group coordinator covers what the next one loads, and one user cannot take all of it. */
class GroupBudgetTest {

    private static final int BUDGET_BYTES = 100_000;

    private final GroupScenario scenario = new GroupScenario().budget(BUDGET_BYTES);

    /** Seed 20261227002559 on commit 8dec0035: the hostile user's data kept a member from starting its group. */
    @Test
    void aSmallGroupStartsAfterALargeOneHasTakenAllThatItCan() {
        fill("large");
        assertTrue(scenario.sizeBytes() > BUDGET_BYTES / 2);

        Participant member = startGroup(scenario.participant("small"));
        assertEquals(ErrorCode.NONE, member.commit("orders", 1));
    }

    @Test
    void aDeletedGroupReturnsItsBytesAlsoAfterAFailover() {
        int offsets = fill("first");
        scenario.failOver();
        assertEquals(0, scenario.delete("first"));
        assertEquals(offsets, fill("third"));
    }

    /** Otherwise a client could repeat this with new groups, until their records no longer fit into the heap. */
    @Test
    void aGroupThatShrinksWithoutARecordKeepsItsSize() {
        Participant member = startGroup(scenario.participant("a").knowsOnly("range", BufferSlice.of(new byte[40_000])));
        member.hears(member.knowsOnly("range", BufferSlice.EMPTY).join());
        long admittedBytes = scenario.sizeBytes();

        scenario.failOver();
        assertEquals(admittedBytes, scenario.sizeBytes());
    }

    @Test
    void aGroupShrinksWithItsNextRecord() {
        Participant member = startGroup(scenario.participant("a").knowsOnly("range", BufferSlice.of(new byte[40_000])));
        member.hears(member.knowsOnly("range", BufferSlice.EMPTY).join());
        member.sync();
        assertTrue(scenario.sizeBytes() < 2_000);
    }

    private Participant startGroup(Participant member) {
        var joined = member.joinVersion(3).join();
        scenario.pass(GroupScenario.DELAY_MS);
        assertEquals(ErrorCode.NONE, Participant.rejectionOf(joined));
        member.hears(joined);
        assertEquals(ErrorCode.NONE, Participant.rejectionOf(member.sync()));
        return member;
    }

    /** Commits offsets of additional partitions until the budget rejects one. Returns their number. */
    private int fill(String group) {
        for (int partition = 0; partition < BUDGET_BYTES; partition++) {
            OffsetCommitRequest request = OffsetCommitRequest.builder().groupId(group).generationIdOrMemberEpoch(-1)
                    .topics(List.of(OffsetCommitRequestTopic.builder().name("orders").partitions(
                            List.of(OffsetCommitRequestPartition.builder().partitionIndex(partition).build())).build()))
                    .build();
            var reply = scenario.submit(groups -> groups.commit(request, (short) 9).by("User:greedy"));
            scenario.settle();
            if (Participant.outcome(reply) == ErrorCode.POLICY_VIOLATION) {
                return partition;
            }
        }
        throw new AssertionError("no offset is rejected");
    }
}
