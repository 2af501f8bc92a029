package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.fault.SingleFault;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The report of a planted bug shows the committed records in which the bug had its effect. */
@Tag("slow")
class ReportMutantTest {

    /** Runs a seed without faults, and returns its report; empty if there is no violation. */
    public static final class ReportOfSeed implements BiFunction<String, Long, String> {
        @Override
        public String apply(String faults, Long seed) {
            return Report.of(SingleFault.run(seed, null));
        }
    }

    private static void assertReports(CheckBug bug, Predicate<WorkloadPlan> isSuitable, String regex) {
        BiFunction<String, Long, String> world = MutantWorld.with(bug.bug(), ReportOfSeed.class);
        String report = LongStream.rangeClosed(1, 100)
                .filter(seed -> isSuitable.test(PlanGenerator.generate(seed, Focus.EVERYTHING).workload()))
                .mapToObj(seed -> world.apply(VerdictOfSeed.NONE, seed)).filter(text -> !text.isEmpty()).findFirst()
                .orElseThrow();
        assertTrue(Pattern.compile(regex, Pattern.DOTALL).matcher(report).find(), report);
    }

    @Test
    void showsTheAssignmentThatGaveAPartitionToTwoMembers() {
        assertReports(CheckBug.ONE_OF_TWO_GETS_ALL, work -> work.has(MemberPlan.class),
                "what happened to group .* assigns \\S+ \\[([^],]+)[^]]*], \\S+ \\[[^]]*\\1.* group-assign succeeded");
    }

    @Test
    void showsTheCommitMarkerOfAnAbortedTransaction() {
        assertReports(CheckBug.EMPTY_COMMITS, work -> work.has(TransactionPlan.Writer.class),
                "what happened to .*PrepareAbort, (producer id \\d+, epoch \\d+).*commit marker of \\1 in ");
    }
}
