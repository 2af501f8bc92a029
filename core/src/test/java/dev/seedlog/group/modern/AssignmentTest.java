package dev.seedlog.group.modern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.wire.IntList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssignmentTest {
    private final Assignment<String> three = builder().add("a", 0, 3).add("a", 2, 4).add("b", 1, 5).build();

    @Test
    void theBuilderSortsAndKeepsTheFirstOfEqualPartitions() {
        assertEquals(three, builder().add("b", 1, 5).add("a", 2, 4).add("a", 0, 3).add("a", 2, 9).build());
        assertEquals("[a-1@7]", builder().add("a", 1, 7).add("a", 1, 8).build().toString());
    }

    @Test
    void negativeNumbersAndEpochsSurvive() {
        assertEquals("[a--1@-2, a-0]", builder().add("a", 0).add("a", -1, -2).build().toString());
    }

    @Test
    void unusedCapacityIsNoContent() {
        assertSame(Assignment.<String>empty(), Assignment.<String>builder(5).build());
        assertEquals(three, Assignment.<String>builder(5).addAll(three).build());
    }

    @Test
    void partitionsAreFoundByTopicAndNumber() {
        assertEquals(List.of(0, -1, 1, 2, -1), List.of(three.indexOf("a", 0), three.indexOf("a", 1),
                three.indexOf("a", 2), three.indexOf("b", 1), three.indexOf("c", 1)));
        assertTrue(three.anyMatch((topic, partition) -> topic.equals("b")));
        assertFalse(three.anyMatch((topic, partition) -> partition > 2));
    }

    @Test
    void aFilterKeepsEpochsAndReturnsTheSameObjectIfItSelectsAll() {
        assertEquals("[a-2@4, b-1@5]", three.filter((topic, partition) -> partition > 0).toString());
        assertSame(three, three.filter((topic, partition) -> true));
    }

    @Test
    void plusAndMinusKeepTheEpochsOfTheLeftSide() {
        Assignment<String> other = builder().addAll("a", IntList.of(1, 2)).build();
        assertEquals("[a-0@3, a-1, a-2@4, b-1@5]", three.plus(other).toString());
        assertEquals("[a-0@3, b-1@5]", three.minus(other).toString());
        assertEquals(three, Assignment.<String>empty().plus(three).minus(Assignment.empty()));
    }

    @Test
    void equalityIncludesTopicsAndEpochs() {
        assertEquals("[a-0@1, a-2@1, b-1@1]", three.atEpoch(1).toString());
        assertNotEquals(three, three.atEpoch(1));
        assertNotEquals(builder().add("a", 0).build(), builder().add("b", 0).build());
    }

    @Test
    void eachTopicIsMappedOnce() {
        assertEquals(
                List.of(List.of("a", IntList.of(0, 2), IntList.of(3, 4)), List.of("b", IntList.of(1), IntList.of(5))),
                three.mapTopics((topic, partitions, epochs) -> List.of(topic, partitions, epochs)));
    }

    private static Assignment.Builder<String> builder() {
        return Assignment.builder(0);
    }
}
