package dev.seedlog.sim.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.NodeProgram;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import dev.seedlog.histories.check.HistoryChecker;
import dev.seedlog.histories.edn.HistoryReader;
import dev.seedlog.histories.edn.HistoryWriter;
import dev.seedlog.sim.cluster.LyingFlushes;
import dev.seedlog.sim.cluster.NodeFactory;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole runs: a correct node passes and is deterministic, and a node with a bug is found. */
class SeedRunTest {

    private static final int SEEDS = 60;

    @Tag("slow")
    @Test
    void aSeedIsTheSameRunEachTime() {
        SeedResult first = SeedRun.run(11);
        SeedResult between = SeedRun.run(12);
        SeedResult second = SeedRun.run(11);
        assertEquals(first.trace().hex(), second.trace().hex());
        assertEquals(first.events(), second.events());
        assertNotEquals(first.trace().hex(), between.trace().hex());
    }

    @Test
    @Tag("slow")
    void equalSeedsGiveEqualHistories() throws IOException {
        byte[] first = written(history(11));
        assertArrayEquals(first, written(history(11)));
        assertFalse(Arrays.equals(first, written(history(12))));
    }

    @Test
    void aHistoryContainsTheStartAndEndOfFaults() {
        List<String> told = history(11).stream().filter(Op::isNemesis).map(op -> op.f().name()).toList();
        int lasting = 0;
        for (FaultKind kind : FaultKind.values()) {
            int begun = Collections.frequency(told, "start-" + kind.id());
            assertEquals(begun, Collections.frequency(told, "stop-" + kind.id()), kind.id());
            lasting += begun;
        }
        assertTrue(lasting > 0, "nothing lasted");
        assertTrue(told.contains("kill") || told.contains("power-cut"), "nothing happened");
    }

    @Test
    void aWrittenHistoryIsCheckedAsItsRunWas() throws IOException {
        List<Op> history = history(3);
        HistoryChecker checker = new HistoryChecker();
        assertEquals(history.size(), HistoryReader.read(new ByteArrayInputStream(written(history)), checker));
        assertEquals(List.of(), checker.finish().findings());
        assertEquals(List.of(), Violation.findIn(history));
    }

    @Test
    void aWrittenHistoryWithoutAnAcknowledgedRecordIsRejected() throws IOException {
        List<Op> forged = new ArrayList<>();
        for (Op op : history(3)) {
            boolean last = op.type() == OpType.OK && op.f().equals(F.POLL) && op.extras().flag(Extras.FINAL);
            forged.add(last ? new Op(op.index(), op.timeNanos(), op.process(), op.type(), op.f(),
                    withoutLastRecord((OpValue.Mops) op.value()), op.extras()) : op);
        }
        HistoryChecker checker = new HistoryChecker();
        HistoryReader.read(new ByteArrayInputStream(written(forged)), checker);
        assertFalse(checker.finish().findings().isEmpty());
        assertFalse(Violation.findIn(forged).isEmpty());
    }

    private static OpValue withoutLastRecord(OpValue.Mops polls) {
        if (((Mop.Poll) polls.steps().get(0)).response().isEmpty()) {
            return polls;
        }
        Polled shown = ((Mop.Poll) polls.steps().get(0)).response().get(0);
        int kept = Math.max(0, shown.size() - 1);
        return OpValue.mops(new Mop.Poll(List.of(new Polled(shown.key(), Arrays.copyOf(shown.offsets(), kept),
                Arrays.copyOf(shown.values(), kept)))));
    }

    private static List<Op> history(long seed) {
        List<Op> history = new ArrayList<>();
        SeedRun.run(seed, RunOptions.USUAL.recordedBy(history::addAll));
        return history;
    }

    private static byte[] written(List<Op> history) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (HistoryWriter writer = new HistoryWriter(bytes)) {
            history.forEach(writer::accept);
        }
        return bytes.toByteArray();
    }

    @Test
    void queuedSeedsDoNotStartAfterTheTimeIsUp() {
        SeedResult result = SeedRun.run(PlanGenerator.generate(1, Focus.RAFT));
        AtomicInteger started = new AtomicInteger();
        SeedRange range = new SeedRange(1, 100, 1, false, () -> started.get() >= 6);

        range.run(seed -> {
            started.incrementAndGet();
            return result;
        }, ignored -> {});

        assertEquals(6, range.seeds());
    }

    /** Guards against trivial runs. Checking that every kind of fault occurs takes more seeds: see ci/full seeds. */
    @Test
    @Tag("slow")
    void aTypicalUnfocusedSeedHasEnoughOperationsAndFaults() {
        SeedRange range = new SeedRange(1, 10, 1, false);
        range.run(seed -> SeedRun.run(PlanGenerator.generate(seed, Focus.EVERYTHING)),
                result -> assertEquals(List.of(), result.violations(), "seed " + result.seed()));
        assertEquals(0, range.exitStatus());
        assertTrue(range.medianVirtualNanos() >= 60_000_000_000L, range.medianVirtualNanos() + " ns");
        assertTrue(range.medianOperations() >= 300, range.medianOperations() + " operations");
        assertTrue(range.medianFaults() >= 3, range.medianFaults() + " faults");
    }

    @Test
    @Tag("slow")
    void aDiskWithoutFlushesLosesAcknowledgedRecords() {
        assertFound("lost-write", LyingFlushes::new);
    }

    /** Some seed must show a violation of this kind with the changed node. */
    private static void assertFound(String kind, UnaryOperator<NodeProgram> change) {
        NodeFactory node = new SeedlogNodes();
        for (int seed = 1; seed <= SEEDS; seed++) {
            NodeFactory changed = (settings, observer) -> change.apply(node.create(flushed(settings), observer));
            SeedResult result = SeedRun.run(withFlushedAcks(PlanGenerator.generate(seed)), changed,
                    RunOptions.USUAL);
            if (result.violations().stream().map(Violation::kind).anyMatch(kind::equals)) {
                assertEquals(Verdict.VIOLATED, result.verdict());
                // Some disks are only replaced while the power is off. A disk after a power cut must show the bug, too.
                if (result.totals().hits(FaultKind.POWER_CUT) > 0) {
                    return;
                }
            }
        }
        throw new AssertionError("no seed shows " + kind);
    }

    private static Plan withFlushedAcks(Plan generated) {
        return generated.withSettings(generated.settings().with(Map.of(RunSettings.FLUSHED_ACKS, "true")));
    }

    private static Map<String, String> flushed(Map<String, String> settings) {
        assertEquals("true", settings.get(RunSettings.FLUSHED_ACKS));
        return settings;
    }
}
