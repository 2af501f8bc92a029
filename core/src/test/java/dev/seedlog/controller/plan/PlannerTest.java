package dev.seedlog.controller.plan;

import static dev.seedlog.controller.plan.PlannedCluster.MIB;
import static dev.seedlog.controller.plan.PlannedCluster.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReassignmentReason;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.storage.DiskCapacity;
import dev.seedlog.wire.IntList;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PlannerTest {
    private static final long ANY_SIZE = BrokerCapacity.UNKNOWN_BYTES;
    private static final Goals ONLY_REMOVALS = new Goals(Goals.Scope.NOTHING, Map.of(), Map.of());

    @Property(tries = 500)
    void noMoveLowersRedundancy(@ForAll long seed) {
        PlannedCluster cluster = PlannedCluster.random(seed);

        for (Move move : cluster.plan().moves()) {
            assertEquals(move.from().size(), new TreeSet<>(move.to()).size(), move.toString());
            assertEquals(move.from().size(), move.to().size(), move.toString());
            boolean hasLostBroker =
                    move.from().stream().anyMatch(id -> cluster.broker(id).availability() == Availability.LOST);
            assertTrue(hasLostBroker || cluster.racksOf(move.to()) >= cluster.racksOf(move.from()), move.toString());
        }
    }

    @Property(tries = 500)
    void replicasGoOnlyToOpenBrokersWithSpace(@ForAll long seed) {
        PlannedCluster cluster = PlannedCluster.random(seed);
        ReassignmentPlan plan = cluster.plan();

        plan.moves().stream().flatMap(move -> move.change().added().stream()).distinct().forEach(id -> {
            ReassignmentPlan.BrokerChange change = plan.brokers().get(id);
            assertEquals(Availability.OPEN, change.broker().availability());
            assertTrue(change.after().sizeBytes() <= change.broker().maxBytes(), change.toString());
            assertTrue(change.after().replicas() <= change.broker().maxReplicas(), change.toString());
        });
    }

    @Property(tries = 500)
    void everyReplicaOnADrainingBrokerIsReassignedOrReportedAsBlocked(@ForAll long seed) {
        ReassignmentPlan plan = PlannedCluster.random(seed).plan();

        plan.brokers().stream().filter(change -> change.broker().availability().isEmptied())
                .forEach(change -> assertEquals(change.after().replicas(),
                        plan.obstacles().stream().filter(each -> each.brokerId() == change.broker().id()).count()));
    }

    @Property(tries = 500)
    void aFinishedPlanLeavesNothingToPlan(@ForAll long seed) {
        PlannedCluster cluster = PlannedCluster.random(seed);
        ReassignmentPlan first = cluster.balance();

        ReassignmentPlan second = cluster.plan();

        assertEquals(List.of(), second.moves());
        assertEquals(first.obstacles(), second.obstacles());
    }

    @Property(tries = 100)
    void incrementalPlanningProducesTheSamePlan(@ForAll long seed) {
        Planner sliced = PlannedCluster.random(seed).planner();

        assertEquals(PlannedCluster.random(seed).plan(),
                Stream.generate(() -> sliced.advance(1)).filter(Objects::nonNull).findFirst().orElseThrow());
    }

    @Property(tries = 200)
    void addingABrokerBalancesTheReplicaCounts(@ForAll long seed, @ForAll @IntRange(min = 3, max = 12) int brokers) {
        ReassignmentPlan plan = planForNewBroker(seed, brokers, MIB);

        assertTrue(spread(plan, ReassignmentPlan.Load::replicas) <= 1, plan.brokers().toString());
    }

    @Property(tries = 200)
    void addingABrokerCopiesFewExtraReplicasIfDiskUsageIsEqual(@ForAll long seed,
            @ForAll @IntRange(min = 3, max = 12) int brokers) {
        ReassignmentPlan plan = planForNewBroker(seed, brokers, 0);

        int needed = plan.brokers().get(brokers).after().replicas();
        assertTrue(copies(plan) <= needed * 1.1 + 3, copies(plan) + " copies for " + needed + " replicas");
    }

    /** Balancing disk usage swaps dozens of additional replicas in rare clusters, so only the total is bounded. */
    @Test
    void addingABrokerCopiesLittleExtraDataOnAverage() {
        List<ReassignmentPlan> plans =
                IntStream.range(0, 200).mapToObj(seed -> planForNewBroker(seed, 3 + seed % 10, MIB)).toList();
        List<ReassignmentPlan.Load> needed = plans.stream().map(plan -> plan.brokers().getLast().after()).toList();

        assertEquals(1, (double) plans.stream().mapToLong(PlannerTest::copies).sum()
                / needed.stream().mapToLong(ReassignmentPlan.Load::replicas).sum(), 0.02);
        assertEquals(1, (double) plans.stream().mapToLong(ReassignmentPlan::copiedBytes).sum()
                / needed.stream().mapToLong(ReassignmentPlan.Load::sizeBytes).sum(), 0.02);
    }

    /** Adds a broker to a balanced cluster whose topics have a mean partition size of 1 to 512 units. */
    private static ReassignmentPlan planForNewBroker(long seed, int brokers, long unitBytes) {
        SeededRandom random = new SeededRandom(seed);
        PlannedCluster cluster = new PlannedCluster().brokers(brokers, 1);
        for (int topic = 0; topic < 12; topic++) {
            long meanBytes = unitBytes << random.nextInt(10);
            cluster.topic(1 + random.nextInt(50), any -> meanBytes * (50 + random.nextInt(100)) / 100,
                    any -> IntList.of(IntStream.generate(() -> random.nextInt(brokers)).distinct().limit(3).toArray()));
        }
        cluster.balance();
        return cluster.broker(brokers, "r0").plan();
    }

    private static long copies(ReassignmentPlan plan) {
        return plan.moves().stream().mapToLong(move -> move.change().added().size()).sum();
    }

    @Test
    void aFourthBrokerGetsAQuarterOfReplicasAndLeaders() {
        ReassignmentPlan plan =
                new PlannedCluster().brokers(4, 1).topic(12, any -> MIB, any -> IntList.of(0, 1, 2)).plan();

        plan.brokers().forEach(change -> assertEquals(new ReassignmentPlan.Load(9, 3, 9 * MIB), change.after()));
        assertEquals(9 * MIB, plan.copiedBytes());
    }

    @Test
    void balancesEachTopicEvenIfTotalReplicaCountsAreEqual() {
        PlannedCluster cluster = new PlannedCluster().brokers(2, 1).topic(4, any -> 0L, any -> IntList.of(0))
                .topic(4, any -> 0L, any -> IntList.of(1));

        assertEquals(List.of("t0", "t0", "t1", "t1"),
                cluster.plan().moves().stream().map(move -> move.partition().topic()).toList());
    }

    @Test
    void rackDiversityTakesPriorityOverEqualReplicaCounts() {
        PlannedCluster cluster = new PlannedCluster().broker(0, "a").broker(1, "a").broker(2, "a").broker(3, "b")
                .topic(6, any -> MIB, any -> IntList.of(0, 1));

        assertEquals(List.of(2, 2, 2, 6),
                cluster.plan().brokers().stream().map(each -> each.after().replicas()).toList());
    }

    @Test
    void largeReplicasAreExchangedForSmallOnes() {
        ReassignmentPlan plan = new PlannedCluster().brokers(2, 1)
                .topic(8, number -> number < 4 ? 100 * MIB : MIB, number -> IntList.of(number / 4)).plan();

        assertEquals(0, spread(plan, ReassignmentPlan.Load::sizeBytes));
        assertEquals(0, spread(plan, ReassignmentPlan.Load::replicas));
        assertEquals(202 * MIB, plan.copiedBytes());
    }

    @Test
    void theFreeSpaceMarginAppliesPerBrokerNotPerDisk() {
        ReassignmentPlan plan = new PlannedCluster().broker(0, "", Availability.OPEN, 90 * MIB)
                .broker(1, Collections.nCopies(18, new DiskCapacity(List.of(), 1_000 * MIB, 0, 0)))
                .topic(2, any -> 50 * MIB, any -> IntList.of(0))
                .goals(new Goals(Goals.Scope.DISKS, Map.of(), Map.of())).plan();

        assertEquals(50 * MIB, plan.copiedBytes());
    }

    @Test
    void aPlannedCopyCanStartDespiteALogDirectoryMove() {
        for (long headroomBytes = 80; headroomBytes < 200; headroomBytes++) {
            BrokerCapacity broker = new PlannedCluster().broker(1, List.of(new DiskCapacity(List.of(), 100, 0, 0),
                    new DiskCapacity(List.of(), headroomBytes, 0, 70))).broker(1);
            assertEquals(new DiskModel(broker).hasSpaceFor(50), broker.canCopy(50));
            assertEquals(headroomBytes < 90 || headroomBytes >= 120, broker.canCopy(50));
        }
    }

    @Test
    void relievingAFullDiskReassignsOnlyAsMuchDataAsNeeded() {
        ReassignmentPlan plan = new PlannedCluster().broker(0, "", Availability.OPEN, 1_000 * MIB).broker(1, "")
                .topic(3, number -> List.of(800L, 200L, 50L).get(number) * MIB, any -> IntList.of(0))
                .goals(new Goals(Goals.Scope.DISKS, Map.of(), Map.of())).plan();

        assertEquals(List.of(ReassignmentReason.DISK), plan.moves().stream().map(Move::reason).toList());
        assertEquals(50 * MIB, plan.copiedBytes());
    }

    @Test
    void aReassignmentInProgressIsLeftAloneAndCountedAsComplete() {
        PlannedCluster cluster = new PlannedCluster().brokers(2, 1).topic(2, any -> MIB, any -> IntList.of(0));
        cluster.set(id(0, 0), PartitionImage.created(
                new ReplicaAssignment(IntList.of(1, 0), List.of(), IntList.of(0), IntList.of(1)), IntList.of(0)));

        assertEquals(List.of(), cluster.plan().moves());
    }

    @Test
    void theLastBrokerOfARackLeavesOnlyIfItIsLost() {
        PlannedCluster cluster = new PlannedCluster().broker(0, "a").broker(1, "a").goals(ONLY_REMOVALS)
                .topic(1, any -> MIB, any -> IntList.of(0, 2));

        assertEquals(Obstacle.Cause.LOSES_RACK,
                cluster.broker(2, "b", Availability.LEAVING, ANY_SIZE).plan().obstacles().get(0).cause());
        assertEquals(List.of(0, 1), cluster.broker(2, "b", Availability.LOST, ANY_SIZE).plan().moves().get(0).to());
    }

    @Test
    void aLowerReplicationFactorKeepsThePreferredLeaders() {
        PlannedCluster cluster = new PlannedCluster().brokers(3, 1).topic(6, any -> MIB, any -> IntList.of(0, 1, 2))
                .goals(new Goals(Goals.Scope.NOTHING, Map.of(id(0, 0).topicId(), 2), Map.of()));

        assertEquals(Collections.nCopies(6, 0), cluster.plan().moves().stream().map(move -> move.to().get(0)).toList());
    }

    @Test
    void aLowerReplicationFactorDropsTheReplicaThatIsOutOfSync() {
        PlannedCluster cluster = new PlannedCluster().brokers(3, 1).topic(1, any -> MIB, any -> IntList.of(0, 1, 2))
                .goals(new Goals(Goals.Scope.NOTHING, Map.of(id(0, 0).topicId(), 2), Map.of()));
        cluster.set(id(0, 0),
                PartitionImage.created(ReplicaAssignment.of(IntList.of(0, 1, 2), List.of()), IntList.of(0, 2)));

        assertEquals(List.of(0, 2), cluster.plan().moves().get(0).to());
    }

    /** {@code -Dseedlog.planner.rounds=5} repeats the planning to warm up the JVM. Each round logs its CPU time. */
    @Tag("slow")
    @Test
    void aHundredBrokersWithTwoHundredThousandReplicasArePlannedInSlices() {
        SeededRandom random = new SeededRandom(1);
        PlannedCluster cluster = new PlannedCluster().brokers(100, 3);
        for (int topic = 0; topic < 1_334; topic++) {
            int meanMib = 1 << random.nextInt(12);
            cluster.topic(50, any -> meanMib * MIB * (50 + random.nextInt(100)) / 100, number -> IntList
                    .of(IntStream.range(0, 3).map(rack -> 3 * random.nextInt(30) + (rack + number) % 3).toArray()));
        }

        for (int round = Integer.getInteger("seedlog.planner.rounds", 1); round > 0; round--) {
            Planner planner = cluster.planner();
            long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            long slices = 1;
            ReassignmentPlan plan = planner.advance(100_000);
            for (; plan == null; slices++) {
                plan = planner.advance(100_000);
            }
            LoggerFactory.getLogger(PlannerTest.class).info("{} moves in {} slices and {} ms", plan.moves().size(),
                    slices,
                    (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos) / 1_000_000);

            assertTrue(slices > 20 && slices < 1_000, slices + " slices");
            assertTrue(spread(plan, ReassignmentPlan.Load::replicas) < 70,
                    "a rack of 34 brokers has as many as one of 33");
        }
    }

    private static long spread(ReassignmentPlan plan, ToLongFunction<ReassignmentPlan.Load> quantity) {
        LongSummaryStatistics all =
                plan.brokers().stream().map(ReassignmentPlan.BrokerChange::after).mapToLong(quantity)
                        .summaryStatistics();
        return all.getMax() - all.getMin();
    }

    @Test
    void balancingFinishesEvenIfABrokerReportsNoLogSizes() {
        PlannedCluster cluster = new PlannedCluster().brokers(2, 1).silent(1)
                .topic(8, any -> 100 * PlannedCluster.MIB, number -> IntList.of(number % 2));
        cluster.balance();
        assertEquals(List.of(), cluster.plan().moves());
    }
}
