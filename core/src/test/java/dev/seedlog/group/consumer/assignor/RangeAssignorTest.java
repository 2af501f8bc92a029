package dev.seedlog.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeAssignorTest {
    private final Assignor assignor = new RangeAssignor();

    @Test
    void theFirstMembersGetTheLongerRanges() {
        assertEquals("[[0, 0, 1, 1, 2], [0, 1]]", owners(Groups.group(Groups.topics(5, 2), 3)));
    }

    @Test
    void staticMembersAreFirstAndOrderedByInstanceId() {
        assertEquals("[[2, 1, 0]]", owners(
                Groups.withInstanceIds(Groups.group(Groups.topics(3), 3), Arrays.asList(null, "y", "x")::get)));
    }

    @Test
    void equalNumbersGoToTheRackOfTheirReplicasTogether() {
        assertEquals("[[2, 0, 1, 2, 0, 1], [2, 0, 1, 2, 0, 1]]",
                owners(Groups.withRacks(Groups.group(Groups.topics(6, 6), 3), List.of("b", "c", "a")::get)));
    }

    @Test
    void partitionsStayWhenMembersGetRacks() {
        GroupSpec group = Groups.group(Groups.topics(6), 3);
        assertEquals(owners(group), owners(
                Groups.withRacks(Groups.withTargets(group, assignor.assign(group)), List.of("b", "c", "a")::get)));
    }

    @Test
    void aReplacedMemberWithARackGetsTheSamePartitions() {
        GroupSpec group = Groups.withRacks(Groups.group(Groups.topics(7, 7), 3), List.of("b", "c", "a")::get);
        assertEquals(owners(group), owners(Groups.withTargets(group, assignor.assign(group).subList(0, 2))));
    }

    private String owners(GroupSpec group) {
        return Arrays.deepToString(Groups.owners(group, assignor.assign(group)));
    }
}
