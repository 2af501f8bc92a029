package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupCoordinatorMetricsTest {

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");

    private void assertCount(int count, String event) {
        MetricReport report = new MetricReport();
        scenario.metrics.report(report);
        assertEquals(count, MetricNumbers.of(report)
                .get("kafka.server:type=group-coordinator-metrics." + event + "-count"), event);
    }

    private void rebalance() {
        RecordingReply<JoinGroupResponse> join = ada.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        ada.hears(join);
        assertCount(0, "group-completed-rebalance");
        ada.sync(Map.of(ada, "p0"));
    }

    @Test
    void aRebalanceCountsWhenThePartitionsAreAssigned() {
        rebalance();
        assertCount(1, "group-completed-rebalance");
        ada.sync();
        assertCount(1, "group-completed-rebalance");
    }

    @Test
    void committedAndDeletedOffsetsAreCounted() {
        rebalance();
        ada.commit("orders", 4);
        ada.commit("refunds", 5);
        scenario.commitInTransaction(7, "refunds", 6);
        assertCount(3, "offset-commit");
        OffsetDeleteRequest request = OffsetDeleteRequest.builder().groupId(GroupScenario.GROUP).topics(List.of(
                OffsetDeleteRequest.OffsetDeleteRequestTopic.builder().name("refunds").partitions(List.of(
                        OffsetDeleteRequest.OffsetDeleteRequestPartition.builder().partitionIndex(0).build()))
                        .build()))
                .build();
        scenario.submit(groups -> groups.deleteOffsets(request));
        assertCount(1, "offset-deletion");
        scenario.failOver();
        assertCount(3, "offset-commit");
        assertCount(0, "offset-expiration");
    }

    @Test
    void expiredOffsetsAreCounted() {
        ada.commit("orders", 4);
        ada.commit("refunds", 5);
        scenario.pass(GroupScenario.RETENTION_MS + GroupScenario.RETENTION_CHECK_MS);
        assertEquals(-1, scenario.committed("orders"));
        assertCount(2, "offset-expiration");
        assertCount(0, "offset-deletion");
    }
}
