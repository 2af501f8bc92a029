package dev.seedlog.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.cluster.NodeFactory;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.simworld.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RunGuardTest {

    private static SeedResult ok(long seed) {
        return new SeedResult(seed, Verdict.OK, 1, 1, new SeedResult.TraceMark("0", new long[0]), new Totals(),
                List.of());
    }

    private static List<String> kinds(SeedResult result) {
        return result.violations().stream().map(Violation::kind).toList();
    }

    private static void repeatAtOnce(SimWorld world) {
        world.in(0, () -> repeatAtOnce(world));
    }

    @Test
    void aRangeContinuesAfterASeedThatExhaustsTheHeap() {
        SeedRange range = new SeedRange(1, 3, 2, false);
        List<List<String>> results = new ArrayList<>();

        range.run(seed -> {
            if (seed == 2) {
                throw new OutOfMemoryError("Java heap space");
            }
            return ok(seed);
        }, result -> results.add(kinds(result)));

        assertEquals(List.of(List.of(), List.of("out-of-memory"), List.of()), results);
        assertEquals(Verdict.VIOLATED.exitStatus(), range.exitStatus());
    }

    @Test
    void aRunIsNotBlamedForTheMemoryOfAnotherOne() {
        AtomicInteger attempts = new AtomicInteger();

        SeedResult result = new RunGuard(2, RunGuard.MAX_CPU_TIME).run(1, () -> {
            if (attempts.incrementAndGet() == 1) {
                throw new OutOfMemoryError("Java heap space");
            }
            return ok(1);
        });

        assertEquals(Verdict.OK, result.verdict());
    }

    @Test
    void aNodeThatExhaustsTheHeapEndsItsRun() {
        NodeFactory greedy = (settings, observer) -> (env, control) -> {
            throw new OutOfMemoryError("Java heap space");
        };

        SeedResult result = new RunGuard(1, RunGuard.MAX_CPU_TIME)
                .run(1, () -> SeedRun.run(PlanGenerator.generate(1), greedy, RunOptions.USUAL));

        assertEquals(List.of("out-of-memory"), kinds(result));
    }

    @Test
    void aRunWhoseTimeStandsStillIsReportedAndStopped() {
        RunGuard guard = new RunGuard(1, Duration.ZERO);
        CompletableFuture<Boolean> isStopped = new CompletableFuture<>();
        SimWorld world = new SimWorld(1);
        repeatAtOnce(world);

        SeedResult result = guard.run(1, () -> {
            world.abortWhen(Thread.currentThread()::isInterrupted);
            assertThrows(IllegalStateException.class, () -> world.runFor(1));
            isStopped.complete(true);
            return ok(1);
        });

        assertEquals(List.of("never-ends"), kinds(result));
        assertTrue(isStopped.join());
    }
}
