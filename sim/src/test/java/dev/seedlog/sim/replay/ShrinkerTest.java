package dev.seedlog.sim.replay;

import static dev.seedlog.sim.replay.ScriptedRuns.result;
import static dev.seedlog.sim.replay.ScriptedRuns.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanCheck;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.SimplerPlans;
import dev.seedlog.sim.run.SeedRun;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shrinker keeps what a violation needs, and nothing else. {@code ShrinkTrials} has real violations. */
class ShrinkerTest {

    private static final String LOST = "lost-write";
    private static final Plan LARGE = LongStream.iterate(1, seed -> seed + 1).mapToObj(PlanGenerator::generate)
            .filter(plan -> plan.topology().members().size() > 4 && plan.topology().replicas() == 3
                    && plan.has(FaultKind.KILL) && plan.has(FaultKind.PARTITION))
            .findFirst().orElseThrow();
    private static final Predicate<Plan> NEEDS = plan -> plan.has(FaultKind.KILL) && plan.topology().replicas() > 1
            && plan.workload().clientIds().contains("producer-0");

    private static Plan shrink(Predicate<Plan> fails) {
        return new Shrinker(run(LARGE, LOST), plan -> fails.test(plan) ? result(plan, LOST) : result(plan),
                (best, runs) -> true).shrink().plan();
    }

    @Test
    void removesAllThatTheViolationDoesNotNeed() {
        assertEquals("1 fault, 1 client, 2 nodes", PlanSize.of(shrink(NEEDS)).toString().split(", \\d+ part")[0]);
    }

    @Test
    void removesEachOptionalClientByItself() {
        Plan crowded = LongStream.iterate(1, seed -> seed + 1).mapToObj(PlanGenerator::generate)
                .filter(plan -> plan.clientIds().containsAll(List.of("guest", "passwords", "stubborn"))).findFirst()
                .orElseThrow();

        Run shrunk = new Shrinker(run(crowded, LOST),
                plan -> plan.clientIds().contains("guest") ? result(plan, LOST) : result(plan), (best, runs) -> true)
                .shrink();

        assertEquals(List.of("guest"), PlanFile.parse(PlanFile.of(shrunk).text()).plan().clientIds());
    }

    @Test
    void movesTheFaultsToTheBeginning() {
        assertTrue(shrink(NEEDS).settings().durationNanos() <= 3_000_000_000L);
    }

    @Test
    void keepsTwoFaultsThatOnlyHurtTogether() {
        assertEquals(2, shrink(plan -> plan.has(FaultKind.KILL) && plan.has(FaultKind.PARTITION)).faults().size());
    }

    @Test
    void triesOtherNoiseIfTheTimingHidesTheViolation() {
        Plan shrunk = shrink(plan -> NEEDS.test(plan) && plan.noiseSeed() != LARGE.noiseSeed());

        assertEquals(1, shrunk.faults().size());
    }

    @Test
    void doesNotSwitchToAnotherKindOfViolation() {
        Run shrunk = new Shrinker(run(LARGE, LOST),
                plan -> NEEDS.test(plan) ? result(plan, "duplicate", LOST) : result(plan, "duplicate"),
                (best, runs) -> true).shrink();

        assertTrue(NEEDS.test(shrunk.plan()));
        assertEquals(Optional.of(LOST), shrunk.firstViolation());
    }

    @Test
    void keepsTheBestPlanWhenItIsStopped() {
        Shrinker shrinker = new Shrinker(run(LARGE, LOST), plan -> result(plan, LOST), (best, runs) -> runs < 1);

        Plan best = shrinker.shrink().plan();

        assertEquals(1, shrinker.runs());
        assertTrue(best.faults().size() < LARGE.faults().size());
    }

    @Test
    void rejectsARunThatPassed() {
        assertThrows(IllegalArgumentException.class,
                () -> new Shrinker(run(LARGE), ScriptedRuns::result, (best, runs) -> true));
    }

    @Test
    void eachSimplerPlanCanBeReadFromAFile() {
        for (long seed = 1; seed <= 30; seed++) {
            for (Plan simpler : SimplerPlans.of(PlanGenerator.generate(seed))) {
                assertEquals(Optional.empty(), new PlanCheck(simpler).problem(), "seed " + seed);
            }
        }
    }

    /** Otherwise the shrinker could end at a violation that it has caused itself. */
    @Test
    @Tag("slow")
    void correctCodePassesSimplerPlans() {
        for (long seed = 1; seed <= Integer.getInteger("seedlog.simpler.seeds", 30); seed++) {
            Random random = new Random(seed);
            Plan plan = SimplerPlans.endingAt(PlanGenerator.generate(seed), (1 + random.nextInt(25)) * 1_000_000_000L);
            plan = SimplerPlans.withoutClients(plan,
                    plan.clientIds().stream().filter(id -> random.nextBoolean()).toList());
            for (int steps = random.nextInt(6); steps > 0 && !SimplerPlans.of(plan).isEmpty(); steps--) {
                List<Plan> simpler = SimplerPlans.of(plan);
                plan = simpler.get(random.nextInt(simpler.size()));
            }
            assertEquals(List.of(), SeedRun.run(plan).violations(), "seed " + seed + ": " + PlanSize.of(plan));
        }
    }
}
