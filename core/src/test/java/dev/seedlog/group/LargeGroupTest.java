package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A request costs what it changes, whatever the size of its group. Allocated bytes stand for the work. */
class LargeGroupTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void aMemberOfALargeGroupCostsLittleMoreThanOneOfASmallGroup() {
        bytesOfEachMember(100);

        long small = bytesOfEachMember(100);
        long large = bytesOfEachMember(2_000);

        assertTrue(large < 2 * small, large + " bytes against " + small);
    }

    /** All members join, get their assignment, and leave. */
    private static long bytesOfEachMember(int count) {
        GroupScenario scenario = new GroupScenario(count);
        List<Participant> members = IntStream.range(0, count).mapToObj(i -> scenario.participant("m" + i)).toList();
        long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
        var joins = members.stream().map(Participant::joinWithId).toList();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        IntStream.range(0, count).forEach(i -> members.get(i).hears(joins.get(i)));
        members.forEach(Participant::sync);
        assertEquals("Stable", scenario.state());
        members.forEach(Participant::leave);
        assertEquals("Empty", scenario.state());
        return (THREADS.getCurrentThreadAllocatedBytes() - beforeBytes) / count;
    }
}
