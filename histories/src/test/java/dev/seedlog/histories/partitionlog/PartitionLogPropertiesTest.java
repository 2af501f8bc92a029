package dev.seedlog.histories.partitionlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Histories of a correct log are valid, and each mutation of them is found. */
class PartitionLogPropertiesTest {

    private static List<HistoryViolation> evaluate(List<Op> ops) {
        PartitionLogChecker checker = new PartitionLogChecker();
        ops.forEach(checker::accept);
        return checker.summary().kept();
    }

    @Property(tries = 500)
    void aCorrectLogIsValid(@ForAll long seed) {
        assertEquals(List.of(), evaluate(new ModelCluster(seed, false).run(150)));
    }

    @Property(tries = 1000)
    void aLogThatLosesRecordsBeyondTheBudgetIsValid(@ForAll long seed) {
        assertEquals(List.of(), evaluate(new ModelCluster(seed, true).run(150)));
    }

    @ParameterizedTest
    @EnumSource
    void detectsChangedHistories(Mutation mutation) {
        int applied = 0;
        for (long seed = 0; seed < 300; seed++) {
            List<Op> changed = mutation.apply(new ModelCluster(seed, false).run(150), new Random(seed));
            if (changed != null) {
                assertFalse(evaluate(changed).isEmpty(), mutation + " of seed " + seed);
                applied++;
            }
        }
        assertTrue(applied > 100, "only " + applied);
    }

    @Test
    void detectsLossesWithinTheBudget() {
        int lossy = 0;
        for (long seed = 0; seed < 300; seed++) {
            List<Op> ops = new ModelCluster(seed, true).run(150);
            List<Op> promised = ops.stream().filter(op -> !op.f().equals(F.BEYOND_BUDGET)).toList();
            if (lostSomething(ops)) {
                assertFalse(evaluate(promised).isEmpty(), "seed " + seed);
                lossy++;
            }
        }
        assertTrue(lossy > 100, "only " + lossy);
    }

    /** Whether an acknowledged record is missing at the end, although it was not deleted. */
    private static boolean lostSomething(List<Op> ops) {
        Map<Integer, Long> starts = new TreeMap<>();
        Set<Long> there = new TreeSet<>();
        for (Op op : ops) {
            if (op.extras().flag(Extras.FINAL)) {
                ((Map<?, ?>) op.extras().get(Extras.POSITIONS)).forEach((key, place) -> starts.merge(
                        ((Long) key).intValue(), (Long) ((List<?>) place).get(0), Math::min));
                ((Mop.Poll) ((OpValue.Mops) op.value()).steps().get(0)).response()
                        .forEach(polled -> Arrays.stream(polled.values()).forEach(there::add));
            }
        }
        return ops.stream().filter(op -> op.type() == OpType.OK && op.f().equals(F.SEND))
                .flatMap(op -> ((OpValue.Mops) op.value()).steps().stream()).map(step -> (Mop.Send) step)
                .anyMatch(send -> send.offset() >= starts.get(send.key()) && !there.contains(send.value()));
    }
}
