package dev.seedlog.group.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.group.modern.Assignment;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** The targets of the assignor of streams groups. */
class StickyAssignorTest {

    private static final List<StickyAssignor.Subtopology> TOPOLOGY =
            List.of(new StickyAssignor.Subtopology("0", 4, false), new StickyAssignor.Subtopology("1", 4, true));

    private static List<StickyAssignor.Member> members(List<Assignment<TaskKey>> targets, String... processes) {
        return IntStream.range(0, processes.length).mapToObj(i -> new StickyAssignor.Member(processes[i],
                i < targets.size() ? targets.get(i) : Assignment.<TaskKey>empty(), List.of())).toList();
    }

    private static Assignment<TaskKey> active(Assignment<TaskKey> tasks) {
        return tasks.filter((key, partition) -> key.role() == TaskKey.Role.ACTIVE);
    }

    @Test
    void eachSubtopologyIsSpreadOverTheMembers() {
        assertEquals("[[0-0, 0-2, 1-0, 1-2], [0-1, 0-3, 1-1, 1-3]]",
                StickyAssignor.assign(TOPOLOGY, members(List.of(), "a", "b"), 0).toString());
    }

    @Test
    void theTasksOfALostMemberGoToTheirStandbys() {
        var stateful = List.of(new StickyAssignor.Subtopology("0", 3, true));
        var before = StickyAssignor.assign(stateful, members(List.of(), "a", "b", "c"), 1);
        var after = StickyAssignor.assign(stateful, members(before, "a", "b"), 1);
        int holder = before.get(0).contains(new TaskKey(TaskKey.Role.STANDBY, "0"), 2) ? 0 : 1;
        assertTrue(after.get(holder).contains(new TaskKey(TaskKey.Role.ACTIVE, "0"), 2), after::toString);
    }

    @Property
    void targetsAreCompleteBalancedAndSticky(@ForAll long seed) {
        Random random = new Random(seed);
        int standbys = random.nextInt(3);
        String[] processes = random.ints(2 + random.nextInt(9), 0, 4).mapToObj(i -> "p" + i).toArray(String[]::new);
        var before = StickyAssignor.assign(TOPOLOGY, members(List.of(), Arrays.copyOf(processes, processes.length - 1)),
                standbys);
        var after = StickyAssignor.assign(TOPOLOGY, members(before, processes), standbys);

        var sizes = after.stream().mapToInt(target -> active(target).size()).summaryStatistics();
        assertEquals(8, after.stream().map(StickyAssignorTest::active).reduce(Assignment::plus).orElseThrow().size());
        assertEquals(8, sizes.getSum());
        assertTrue(sizes.getMax() - sizes.getMin() <= 1);
        for (int i = 0; i < before.size(); i++) {
            assertTrue(active(after.get(i)).minus(before.get(i)).isEmpty(), "only the new member gains active tasks");
        }
        long copies = Math.min(1 + standbys, Stream.of(processes).distinct().count());
        for (int partition = 0; partition < 4; partition++) {
            int number = partition;
            List<String> holders = IntStream.range(0, processes.length)
                    .filter(i -> after.get(i).anyMatch((key, each) -> key.subtopology().equals("1") && each == number))
                    .mapToObj(i -> processes[i]).toList();
            assertEquals(copies, holders.size());
            assertEquals(copies, holders.stream().distinct().count());
        }
    }
}
