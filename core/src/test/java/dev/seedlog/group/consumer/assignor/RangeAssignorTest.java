package dev.seedlog.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeAssignorTest {
    private final Assignor assignor = new RangeAssignor();

    @Test
    void theFirstMembersGetTheLongerRanges() {
        assertEquals("[[0, 0, 1, 1, 2], [0, 1]]", owners(AssignorFixtures.group(AssignorFixtures.topics(5, 2), 3)));
    }

    @Test
    void staticMembersAreFirstAndOrderedByInstanceId() {
        assertEquals("[[2, 1, 0]]", owners(
                AssignorFixtures.withInstanceIds(AssignorFixtures.group(AssignorFixtures.topics(3), 3),
                        Arrays.asList(null, "y", "x")::get)));
    }

    @Test
    void equalNumbersGoToTheRackOfTheirReplicasTogether() {
        assertEquals("[[2, 0, 1, 2, 0, 1], [2, 0, 1, 2, 0, 1]]",
                owners(AssignorFixtures.withRacks(AssignorFixtures.group(AssignorFixtures.topics(6, 6), 3),
                        List.of("b", "c", "a")::get)));
    }

    @Test
    void partitionsStayWhenMembersGetRacks() {
        GroupSpec group = AssignorFixtures.group(AssignorFixtures.topics(6), 3);
        assertEquals(owners(group), owners(
                AssignorFixtures.withRacks(AssignorFixtures.withTargets(group, assignor.assign(group)),
                        List.of("b", "c", "a")::get)));
    }

    @Test
    void aReplacedMemberWithARackGetsTheSamePartitions() {
        GroupSpec group = AssignorFixtures.withRacks(AssignorFixtures.group(AssignorFixtures.topics(7, 7), 3),
                List.of("b", "c", "a")::get);
        assertEquals(owners(group), owners(AssignorFixtures.withTargets(group, assignor.assign(group).subList(0, 2))));
    }

    private String owners(GroupSpec group) {
        return Arrays.deepToString(AssignorFixtures.owners(group, assignor.assign(group)));
    }
}
