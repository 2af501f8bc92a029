package dev.seedlog.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.Situation;
import dev.seedlog.sim.workload.history.RunSituation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every violation and anomaly has either a {@link Situation} or a reason why it needs none. */
class SituationsTest {

    private static final Set<String> EXEMPT_VIOLATIONS = Set.of(
            // These violations concern the simulation itself.
            "client-failed", "harness-failed", "nondeterminism",
            // Any code can cause these violations at any time.
            "hot-loop", "never-ends", "out-of-memory", "node-exit", "node-failed",
            // The only precondition is a valid admin request, which every run sends.
            "admin-rejected", "create-topics");

    private static final Set<String> EXEMPT_ANOMALIES = Set.of(
            // The simulator has no set or queue operations. These checks are for imported histories.
            "lost", "stale", "unexpected", "duplicated",
            // The list client adds its own appends to each read, so a broker cannot cause these anomalies.
            "internal", "future-read",
            // No simulated transaction records a poll of a partition that the transaction writes to.
            "precommitted-read",
            // Simulated pipelines record their polls before the transaction begins, so a premature read is reported as
            // uncommitted-read. The ordering check is for imported histories.
            "G1c-realtime");

    @Test
    void everyViolationHasASituationOrAnExemption() throws Exception {
        Set<String> violations = ViolationNames.ofSimulator();
        // The oracles report these invariants as node-failed.
        violations.addAll(List.of("quorum-one-leader", "quorum-committed-same", "controller-eligible-kept"));
        assertCovered(violations, RunSituation.values(), EXEMPT_VIOLATIONS);
    }

    @Test
    void everyAnomalyHasASituationOrAnExemption() throws Exception {
        assertCovered(ViolationNames.ofHistories(), HistorySituation.values(), EXEMPT_ANOMALIES);
    }

    private static void assertCovered(Set<String> names, Situation[] situations, Set<String> exempt)
            throws IllegalAccessException {
        List<String> guarded = Stream.of(situations).flatMap(situation -> situation.violations().stream()).toList();
        // Only the simulator can observe some of the situations that reveal an anomaly.
        Set<String> known = ViolationNames.ofHistories();
        known.addAll(names);
        assertEquals(List.of(), guarded.stream().filter(name -> !known.contains(name)).toList(), "unknown names");
        assertEquals(List.copyOf(new TreeSet<>(exempt)),
                names.stream().filter(name -> !guarded.contains(name)).toList(), "names without a situation");
    }
}
