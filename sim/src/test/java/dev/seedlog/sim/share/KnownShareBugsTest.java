package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.RELEASE;
import static dev.seedlog.sim.share.Worker.batch;
import static dev.seedlog.wire.ErrorCode.COORDINATOR_NOT_AVAILABLE;
import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApis;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each of these scenarios was a bug in Kafka's share groups. */
public class KnownShareBugsTest {

    /** KAFKA-20742. */
    @Test
    public void aPartitionThatIsAddedStartsAtZero() {
        try (WorkQueue q = WorkQueue.cluster(1).create(1).produce(3)) {
            q.join("a", 1);
            assertEquals("", q.worker("a").fetch());

            q.cluster.call(TopicCalls.addPartitions(WorkQueue.TOPIC, 2));
            q.pass(500).produceTo(1, 2);
            q.join("a", 2);
            assertEquals("1:0-1", q.worker("a").fetch());
        }
    }

    /** KAFKA-19476. */
    @Test
    public void anAcceptedRecordStaysAcceptedThroughATimeoutALogStartAndAFailedWrite() {
        try (WorkQueue q = withCoordinatorApart().produce(6)) {
            Worker a = q.worker("a");
            assertEquals("0-5", a.fetch());
            q.leader().isolateFrom(q.shareCoordinator());

            assertEquals(COORDINATOR_NOT_AVAILABLE, a.accept(1, 3));
            q.deleteRecordsBefore(2);
            q.pass(30_000).leader().heal();
            assertEquals("4-5#2", a.with(request -> request.maxWaitMs(30_000)).fetch());
            assertEquals(List.of("4 lag 2"), q.offsets());
        }
    }

    /** KAFKA-19954. */
    @Test
    public void aStartOffsetInsideABatchSurvivesAReload() {
        try (WorkQueue q = WorkQueue.simple().produce(10)) {
            Worker a = q.worker("a");
            assertEquals("0-9", a.fetch());
            assertEquals(NONE, a.acknowledge(batch(0, 2, ACCEPT), batch(5, 6, ACCEPT), batch(8, 8, RELEASE)));

            q.leader().kill().start().awaitServing();
            assertEquals("3-4 7 8#2 9", q.worker("b").with(request -> request.maxWaitMs(30_000)).fetch());
        }
    }

    /** KAFKA-19859. */
    @Test
    public void anAcknowledgementBelowTheLogStartLeavesTheStartOffsetAlone() {
        try (WorkQueue q = WorkQueue.simple().produce(4, 4, 4)) {
            Worker a = q.worker("a").exactly(4);
            assertEquals("0-3", a.fetch());

            q.deleteRecordsBefore(6);
            assertEquals(NONE, a.accept(0, 3));
            assertEquals(List.of("6 lag 6"), q.offsets());
            assertEquals("6-9", a.fetch());
        }
    }

    /** apache/kafka#23074. */
    @Test
    public void aLateWriteDoesNotMoveTheStartOffsetBack() {
        try (WorkQueue q = WorkQueue.simple().produce(8)) {
            Worker a = q.worker("a");
            assertEquals("0-7", a.fetch());
            assertEquals(NONE, a.accept(0, 5));

            assertNull(q.call(StateApis.WRITE, new ShareState(ShareState.UNSET, 0, 2, 0, List.of())).rejection());
            q.leader().kill().start().awaitServing();
            assertEquals("6-7", q.worker("b").with(request -> request.maxWaitMs(30_000)).fetch());
        }
    }

    /** KAFKA-20505: each response frees the records for the next waiting fetch. */
    @Test
    public void fetchesThatWakeEachOtherAllComplete() {
        try (WorkQueue q = WorkQueue.simple("group.share.partition.max.record.locks", "100").produce(100, 100, 100)) {
            Worker a = q.worker("a");
            assertEquals("0-99", a.fetch());
            Worker b = q.worker("b").with(request -> request.maxWaitMs(20_000)).beginFetch();
            q.pass(100);

            a.with(request -> request.maxWaitMs(20_000)).beginFetch(batch(0, 99, ACCEPT));
            q.pass(100);
            Worker first = a.hasResponse() ? a : b;
            Worker second = first == a ? b : a;
            assertEquals("100-199", first.receive());
            assertEquals(NONE, first.accept(100, 199));
            assertEquals("200-299", second.receive());
        }
    }

    /** KAFKA-19972. */
    @Test
    public void aMemberThatCrashesUsesUpADelivery() {
        try (WorkQueue q = WorkQueue.simple("group.share.delivery.count.limit", "2").produce(1)) {
            for (String expected : List.of("0", "0#2", "")) {
                Worker dying = q.worker("a");
                assertEquals(expected, dying.fetch());
                dying.crash();
            }
            assertEquals(List.of("1 lag 0"), q.offsets());
        }
    }

    @Test
    public void anAcknowledgementIsConfirmedOnlyWhenItIsStored() {
        try (WorkQueue q = withCoordinatorApart().produce(2)) {
            Worker a = q.worker("a");
            assertEquals("0-1", a.fetch());
            q.leader().isolateFrom(q.shareCoordinator());

            a.beginAcknowledge(batch(0, 0, ACCEPT), batch(1, 1, RELEASE));
            q.pass(3_000);
            assertFalse(a.hasResponse());
            q.leader().heal();
            assertEquals(NONE, a.receiveAcknowledged());
        }
    }

    @Test
    public void aDeposedLeaderConfirmsNothing() {
        try (WorkQueue q = WorkQueue.simple().produce(2)) {
            Worker a = q.worker("a");
            assertEquals("0-1", a.fetch());

            assertNull(q.call(StateApis.READ, ShareState.ofLeader(1)).rejection());
            assertEquals(NOT_LEADER_OR_FOLLOWER, a.accept(0, 1));
            assertEquals("NOT_LEADER_OR_FOLLOWER", a.fetch());
            assertEquals(List.of("0 lag 2"), q.offsets());
        }
    }

    @Test
    public void aResetReachesALeaderThatAnIdleSessionKeepsLoaded() {
        try (WorkQueue q = WorkQueue.simple().produce(4)) {
            Worker zombie = q.worker("zombie");
            assertEquals("0-3", zombie.fetch());
            assertEquals(NONE, zombie.accept(0, 3));

            q.startAt(1);
            assertEquals("1-3", q.worker("b").fetch());
        }
    }

    @Test
    public void newRecordsAtTheOffsetsOfLostOnesAreDelivered() {
        try (WorkQueue q = WorkQueue.simple().produce(2)) {
            String segment = q.leader().logDirs().get(0) + "/" + WorkQueue.TOPIC + "-0/00000000000000000000.log";
            byte[] flushed = q.leader().disk().content(segment);
            Worker a = q.produce(6).worker("a");
            assertEquals("0-7", a.fetch());
            assertEquals(NONE, a.acknowledge(batch(0, 3, ACCEPT), batch(4, 4, RELEASE), batch(5, 7, ACCEPT)));

            q.cluster.allowDataLoss();
            q.leader().kill().disk().overwrite(segment, flushed);
            q.cluster.node(1).start().awaitServing();
            assertEquals("2-9",
                    q.pass(20_000).produce(8).worker("b").with(request -> request.maxWaitMs(30_000)).fetch());
        }
    }

    /** Two brokers, of which the one without the share coordinator leads the topic. */
    private static WorkQueue withCoordinatorApart() {
        WorkQueue q = WorkQueue.cluster(2, "share.coordinator.state.topic.replication.factor", "1",
                "offsets.topic.replication.factor", "1");
        q.cluster.awaitUntil(() -> q.cluster.node(1).call(Api.FIND_COORDINATOR, 6, FindCoordinatorRequest.builder()
                .keyType((byte) 2).coordinatorKeys(List.of("any:" + Uuid.ZERO + ":0")).build(),
                FindCoordinatorResponse::read).coordinators().get(0).errorCode() == 0);
        return q.create(TopicSpec.named(WorkQueue.TOPIC).replicas(3 - q.shareCoordinator().id())).startAt(0);
    }
}
