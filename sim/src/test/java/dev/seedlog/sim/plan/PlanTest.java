package dev.seedlog.sim.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.histories.Extras;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.plan.Fault.Timing;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Totals.Count;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.ClientPrograms;
import dev.seedlog.sim.workload.Substitutes;
import dev.seedlog.sim.workload.admin.SetupProgram;
import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans and faults are values, and a run is a function of them. */
class PlanTest {

    @Test
    void aFaultReadsAsASentence() {
        assertEquals("kill node 2 at 12.4 s for 3 s",
                new Scheduled(FaultKind.KILL, new Target.Node(2), 12_400, 3_000).toString());
        assertEquals("power-cut the leader of orders-0 at 20 s for 0.5 s during a write", new Scheduled(
                FaultKind.POWER_CUT, new Target.Leader("orders", 0), 20_000, 500, Timing.DURING_WRITE, 0).toString());
        assertEquals("blackout all controllers at 0.001 s, variant 7",
                new Scheduled(FaultKind.BLACKOUT, Target.ALL_CONTROLLERS, 1, 0, Timing.IMMEDIATE, 7).toString());
        assertEquals("rare-paths log.roll with probability 0.12", new Fault.RarePath("log.roll", 120).toString());
    }

    @Test
    void aTargetThatDoesNotFitTheKindIsRejected() {
        assertEquals("the fault lost-disk cannot hit client admin-0", assertThrows(IllegalArgumentException.class,
                () -> new Scheduled(FaultKind.LOST_DISK, new Target.Client("admin-0"), 0, 1)).getMessage());
    }

    @Test
    void seedsGenerateEveryKindOfFault() {
        Set<FaultKind> generated = EnumSet.noneOf(FaultKind.class);
        for (long seed = 1; seed <= 200; seed++) {
            PlanGenerator.generate(seed).faults().forEach(fault -> generated.add(fault.kind()));
        }
        assertEquals(EnumSet.allOf(FaultKind.class), generated);
    }

    @Tag("slow")
    @Test
    void aTieredPlanReadsUploadedRecordsAndShrinksToOneWithoutAStore() {
        Plan tiered = LongStream.iterate(1, seed -> seed + 1).mapToObj(PlanGenerator::generate)
                .filter(plan -> plan.has(FaultKind.STORE_OUTAGE) && plan.topology().isSole()).findFirst().orElseThrow();

        SeedResult with = SeedRun.run(tiered);
        SeedResult without = SeedRun.run(SimplerPlans.of(tiered).get(0));

        assertEquals(List.of(Verdict.OK, Verdict.OK), List.of(with.verdict(), without.verdict()));
        assertTrue(with.totals().get(Totals.Count.REMOTE_READS) > 0);
        assertEquals(0, without.totals().get(Totals.Count.UPLOADS));
    }

    @Test
    void onlyTheListedFaultsHappenAndThoseWithoutTheirTargetAreSkipped() {
        Plan generated = PlanGenerator.generate(3);
        List<Fault> faults = List.of(new Scheduled(FaultKind.KILL, new Target.Node(9), 1_000, 100),
                new Scheduled(FaultKind.KILL, new Target.Leader("missing", 0), 2_000, 100),
                new Scheduled(FaultKind.KILL, new Target.Leader("topic-0", 0), 3_000, 100),
                new Scheduled(FaultKind.CLIENT_KILL, new Target.Client("producer-0"), 4_000, 100),
                new Scheduled(FaultKind.KILL, new Target.Node(1), 1_000_000, 100));

        SeedResult result = SeedRun.run(generated.withFaults(faults));

        assertEquals(Verdict.OK, result.verdict());
        assertEquals(1, result.totals().hits(FaultKind.KILL));
        assertEquals(1, result.totals().hits(FaultKind.CLIENT_KILL));
        assertEquals(2, result.totals().faultsHit());
    }

    /** A fault with a wrong name would be skipped without notice. */
    @Test
    void theClientsOfAWorkloadAreThoseThatARunStarts() {
        ClientSettings calm = new ClientSettings("calm", 1, 1, 1, Map.of());
        for (long seed = 1; seed <= 50; seed++) {
            WorkloadPlan plan = PlanGenerator.generate(seed).workload();
            Workload workload = new Workload(List.of(), plan, new Recorder(() -> 0, Extras.NONE),
                    CodecInstances.pureJava());
            Map<String, NodeProgram> started =
                    new TreeMap<>(new ClientPrograms(workload, calm, Substitutes.NONE).all());
            workload.close();

            started.remove(SetupProgram.NAME);
            assertEquals(started.keySet(), new TreeSet<>(plan.clientIds()));
            started.values().removeIf(program -> !(program instanceof KillableProgram));
            assertEquals(started.keySet(), new TreeSet<>(plan.killableClientIds()));
        }
    }

    @Test
    void aPartitionWithoutAVariantIsolatesTheNodeFromAllOtherNodes() {
        Plan plan = PlanFile.parse("{:faults [\"partition the active controller at 5s for 10s\"]}").plan();

        assertTrue(SeedRun.run(plan).totals().get(Count.ELECTIONS) > 1);
    }
}
