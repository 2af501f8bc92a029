package dev.seedlog.sim.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults find their windows, and an append in its window is lost. */
class WindowFaultsTest {

    @Tag("slow")
    @Test
    void eachStepOfAMoveAndEachKindOfFileIsHit() {
        Plan plan = PlanFile.parse("""
                {:topology {:nodes {:members [{}]}}
                 :settings {:duration "60s"
                            :node {"log.dirs" "/data,/more" "seedlog.fsync.acks" "true"
                                   "metadata.log.max.record.bytes.between.snapshots" "500"}}}
                """).plan();
        List<Window> windows = Stream.of(Window.values())
                .filter(window -> !window.endsWithCommit() && window != Window.COMPACTION).toList();
        SeedResult result = SeedRun.run(plan.withFaults(
                windows.stream().map(window -> Fault.parse("power-cut " + window + " at 2s for 10ms")).toList()));
        assertEquals(List.of(), result.violations());
        assertEquals(windows, Stream.of(Window.values()).filter(each -> result.totals().hits(each) == 1).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "partition"})
    void anUncommittedMetadataRecordIsLost(String kind) {
        try (var cluster = ClusterDriver.simulated(1).controllers(3).brokers(1)
                .config("metadata.max.idle.interval.ms", "0")
                .faults(kind + " the next node that appends a metadata record at 10 s for 8 s").start()) {
            cluster.runFor(Duration.ofSeconds(11));
            var request = CreateTopicsRequest.builder().timeoutMs(1_000).topics(List.of(CreatableTopic.builder()
                    .name("lost").numPartitions(1).replicationFactor((short) 1).build())).build();
            // A broker would repeat the request.
            cluster.connect(cluster.activeController().controllerAddress()).send(Api.CREATE_TOPICS, 7, request);
            cluster.runFor(Duration.ofSeconds(15));
            assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.create("lost", 1, (short) 1, Map.of())).error());
        }
    }

    @Test
    void aResetAfterAnAppendMakesAProducerWithoutIdempotenceWriteADuplicate() {
        Plan plan = PlanFile.parse("""
                {:topology {:nodes {:members [{}]}}
                 :workload {:clients [{:kind :producer, :settings {:idempotent false}}]}
                 :faults ["reset the next node that appends a batch as leader at 2s"]}
                """).plan();
        List<Op> history = new ArrayList<>();

        SeedResult result = SeedRun.run(plan, new SeedlogNodes(), RunOptions.USUAL.recordedBy(history::addAll));

        assertEquals(List.of(), result.violations());
        long[] values = history.stream()
                .filter(op -> op.type() == OpType.OK && op.f().equals(F.POLL) && op.extras().flag(Extras.FINAL))
                .flatMap(op -> ((Mop.Poll) ((OpValue.Mops) op.value()).steps().get(0)).response().stream())
                .flatMapToLong(polled -> LongStream.of(polled.values())).toArray();
        assertTrue(LongStream.of(values).distinct().count() < values.length);
    }

    @Test
    void onlySomeKindsWaitForAWindowAndNoneWithATiming() {
        assertThrows(IllegalArgumentException.class, () -> Fault.parse("pause " + Window.SNAPSHOT + " at 1s for 1s"));
        assertThrows(IllegalArgumentException.class,
                () -> Fault.parse("kill " + Window.SNAPSHOT + " at 1s for 1s during a write"));
    }
}
