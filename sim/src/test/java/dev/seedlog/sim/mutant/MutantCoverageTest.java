package dev.seedlog.sim.mutant;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.report.ViolationNames;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each kind of fault and each check has a planted bug that needs it. {@code ci/sim/mutants.sh} runs those bugs. */
class MutantCoverageTest {

    /** No known mutant triggers these checks in a full simulated run, so unit tests verify them instead. */
    private static final Set<String> CHECKS_WITHOUT_A_MUTANT = Set.of(
            // A client cannot read a value before its producer has sent it.
            "G1c-realtime",
            // Only a transaction could read its own records before their commit.
            "precommitted-read",
            // A list-append client adds its own records to the result of each read.
            "internal", "future-read",
            // The checker reports only the most severe cycle, and stale reads almost always cause G-single-item too.
            "G-nonadjacent-item",
            // No known mutant appends a transactional record twice.
            "duplicate-elements",
            // The simulator has no set or queue operations.
            "lost", "stale", "unexpected", "duplicated",
            // A mutant would take five minutes or fill the test's own heap. See RunGuardTest.
            "never-ends", "out-of-memory",
            // TierWatchTest triggers these checks with a forged request or object.
            "wrong-manifest", "wrong-upload", "deleted-listed-object", "foreign-object", "missing-from-tiers",
            "leftover-object",
            // A share fetch uses the same read path as a regular fetch. ShareCheckerTest tests all share checks.
            "share-wrong-record",
            // Few runs have a late acknowledgement while the next member is still processing the record.
            "share-stale-ack",
            // A leader has one state write in flight at a time, so only a forged request can lower a start offset.
            "share-nonmonotonic-start",
            // A run waits for the start offsets to reach the end of their partitions, and reports no-progress first.
            "share-stalled", "share-lag",
            // The simulator itself has failed, which no bug in production code causes.
            "harness-failed");

    @Test
    void eachKindOfFaultHasABug() {
        assertEquals(Set.of(FaultKind.values()), Stream.of(FaultBug.values()).map(FaultBug::kind).collect(toSet()));
    }

    @Test
    void eachTrialHasItsOwnName() {
        List<String> names = Trials.all().stream().map(Trial::name).toList();
        assertEquals(names.stream().distinct().toList(), names);
    }

    @Test
    void eachCheckHasABugOrAnExemption() throws Exception {
        SortedSet<String> checks = ViolationNames.ofSimulator();
        checks.addAll(ViolationNames.ofHistories());
        Set<String> withBug = Stream.concat(Stream.of(CheckBug.values()).map(CheckBug::check),
                Stream.of(SharedCheckBug.values()).map(SharedCheckBug::check)).collect(toSet());

        assertEquals(List.of(), withBug.stream().filter(name -> !checks.contains(name)).toList(), "unknown checks");
        assertEquals(List.copyOf(new TreeSet<>(CHECKS_WITHOUT_A_MUTANT)),
                checks.stream().filter(name -> !withBug.contains(name)).toList(), "checks without a mutant");
    }
}
