package dev.seedlog.group.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class SimpleAssignorTest {

    private static final Uuid JOBS = new Uuid(1, 1);
    private static final Uuid MAILS = new Uuid(2, 2);

    @Property
    void allPartitionsHaveEqualNumbersOfMembersAndNoMemberIsIdle(@ForAll @IntRange(min = 1, max = 40) int partitions,
            @ForAll @Size(min = 1, max = 5) List<@IntRange(min = 1, max = 40) Integer> memberCounts) {
        List<Assignment<Uuid>> targets = List.of();
        for (int members : memberCounts) {
            targets = assign(partitions, members, targets);

            List<Assignment<Uuid>> result = targets;
            for (int partition = 0; partition < partitions; partition++) {
                int number = partition;
                assertEquals((members + partitions - 1) / partitions,
                        result.stream().filter(target -> target.contains(JOBS, number)).count());
            }
            IntSummaryStatistics sizes = targets.stream().mapToInt(Assignment::size).summaryStatistics();
            assertTrue(sizes.getMin() >= 1 && sizes.getMax() <= sizes.getMin() + (members > partitions ? 2 : 1),
                    targets::toString);
        }
    }

    @Test
    void aNewMemberTakesOnlyItsFairNumber() {
        List<Assignment<Uuid>> before = assign(12, 3, List.of());

        List<Assignment<Uuid>> after = assign(12, 4, before);

        for (int member = 0; member < 3; member++) {
            assertEquals(List.of(3, 0),
                    List.of(after.get(member).size(), after.get(member).minus(before.get(member)).size()));
        }
    }

    @Test
    void aMemberGetsOnlyTheTopicsThatItSubscribesTo() {
        Assignment<Uuid> jobs = Assignment.<Uuid>builder(1).add(JOBS, 0).build();
        Assignment<Uuid> both = jobs.plus(Assignment.<Uuid>builder(2).add(MAILS, 0).add(MAILS, 1).build());

        assertEquals(List.of(jobs, both), SimpleAssignor.assign(both, List.of(Assignment.empty(), Assignment.empty()),
                topic -> topic.equals(JOBS) ? new int[] {0, 1} : new int[] {1}));
    }

    private static List<Assignment<Uuid>> assign(int partitions, int members, List<Assignment<Uuid>> before) {
        Assignment.Builder<Uuid> all = Assignment.builder(partitions);
        IntStream.range(0, partitions).forEach(partition -> all.add(JOBS, partition));
        List<Assignment<Uuid>> previous = IntStream.range(0, members)
                .mapToObj(member -> member < before.size() ? before.get(member) : Assignment.<Uuid>empty()).toList();
        return SimpleAssignor.assign(all.build(), previous, topic -> IntStream.range(0, members).toArray());
    }
}
