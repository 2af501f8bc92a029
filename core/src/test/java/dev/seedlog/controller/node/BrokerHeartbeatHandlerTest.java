package dev.seedlog.controller.node;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerHeartbeatHandlerTest {

    private final ControllerFixture cluster = new ControllerFixture();

    @Test
    void aBrokerServesOnceItHasReadItsOwnRegistration() {
        cluster.register(0);
        BrokerHeartbeatResponse early = beat(cluster.beat(0).currentMetadataOffset(0));
        assertTrue(early.isFenced() && !early.isCaughtUp());
        BrokerHeartbeatResponse late = cluster.heartbeat(0);

        assertTrue(late.isCaughtUp() && !late.isFenced());
        assertTrue(cluster.image().cluster().isActive(0));
    }

    @Test
    void aBrokerThatWantsToBeFencedStaysSo() {
        cluster.register(0);
        assertTrue(beat(cluster.beat(0).wantFence(true)).isFenced());
        cluster.heartbeat(0);
        assertTrue(beat(cluster.beat(0).wantFence(true)).isFenced());

        assertTrue(cluster.image().cluster().broker(0).fenced());
    }

    @Test
    void aHeartbeatThatChangesNothingGetsAResponseImmediatelyAndWritesNothing() {
        cluster.start(0);
        long before = cluster.log.endOffset();
        RecordingReply<BrokerHeartbeatResponse> reply =
                cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).build());

        assertFalse(reply.response().isFenced());
        assertEquals(before, cluster.log.endOffset());
    }

    @Test
    void aHeartbeatReturnsOnlyCommittedState() {
        cluster.register(0);
        RecordingReply<BrokerHeartbeatResponse> first =
                cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).build());
        RecordingReply<BrokerHeartbeatResponse> second =
                cluster.submit(BrokerHeartbeatHandler.CALL, cluster.beat(0).build());
        assertFalse(first.isDone() || second.isDone());
        cluster.commit();

        assertFalse(first.response().isFenced() || second.response().isFenced());
    }

    @Test
    void rejectsUnknownBrokersAndEarlierIncarnations() {
        cluster.start(0);

        assertEquals(ErrorCode.STALE_BROKER_EPOCH, rejected(BrokerHeartbeatRequest.builder().brokerId(9)));
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, rejected(cluster.beat(0).brokerEpoch(0)));
    }

    @Test
    void aBrokerWithoutHeartbeatsIsFencedAndReplacedAsLeader() {
        cluster.brokers(3);
        cluster.createOne(assigned("orders", on(0, 1, 2)));
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 1, 2);
        PartitionImage partition = cluster.partition("orders", 0);

        assertTrue(cluster.image().cluster().broker(0).fenced());
        assertFalse(cluster.image().cluster().broker(1).fenced());
        assertEquals(1, partition.leader());
        assertEquals(IntList.of(1, 2), partition.isr());
    }

    @Test
    void theLastIsrMemberStaysInTheIsrWithoutALeader() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 1);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000);
        PartitionImage partition = cluster.partition("orders", 0);
        assertEquals(PartitionImage.NO_LEADER, partition.leader());
        assertEquals(IntList.of(1), partition.isr());
        cluster.heartbeat(0);
        assertEquals(PartitionImage.NO_LEADER, cluster.partition("orders", 0).leader(),
                "broker 0 lacks acknowledged records");
        cluster.heartbeat(1);

        assertEquals(1, cluster.partition("orders", 0).leader());
    }

    @Test
    void anUncleanElectionChoosesALiveReplicaIfTheTopicAllowsIt() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(
                CreatableTopicConfig.builder()
                        .name("unclean.leader.election.enable").value("true").build())));
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 1);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000);
        cluster.heartbeat(0);
        PartitionImage partition = cluster.partition("orders", 0);

        assertEquals(0, partition.leader());
        assertEquals(IntList.of(0), partition.isr());
        assertEquals(LeaderRecoveryState.RECOVERING, partition.recovery());
    }

    @Test
    void aNewControllerGivesEveryBrokerAFullSession() {
        cluster.brokers(2);
        cluster.host.end();
        cluster.clock.advanceMillis(60_000);
        cluster.host.begin(2);
        for (int i = 0; i < cluster.log.endOffset(); i++) {
            cluster.host.replay(cluster.log.records().get(i), i);
        }
        cluster.host.loaded();
        cluster.passWhileAlive(ControllerFixture.SESSION_MS - 1_000, 1);
        assertFalse(cluster.image().cluster().broker(0).fenced());
        cluster.passWhileAlive(4_000, 1);

        assertTrue(cluster.image().cluster().broker(0).fenced());
        assertFalse(cluster.image().cluster().broker(1).fenced());
    }

    @Test
    void aBrokerThatLeadsNothingStopsImmediately() {
        cluster.brokers(2);

        assertTrue(beat(cluster.beat(1).wantShutDown(true)).shouldShutDown());
        assertTrue(cluster.image().cluster().broker(1).fenced());
    }

    @Test
    void aLeaderStopsAfterAllBrokersHaveReadTheNewLeaders() {
        cluster.brokers(3);
        cluster.createOne(assigned("orders", on(0, 1, 2)));
        long before = cluster.log.endOffset();
        assertFalse(beat(cluster.beat(0).wantShutDown(true)).shouldShutDown());
        assertTrue(cluster.image().cluster().broker(0).inControlledShutdown());
        assertEquals(1, cluster.partition("orders", 0).leader());
        assertEquals(IntList.of(1, 2), cluster.partition("orders", 0).isr());
        beat(cluster.beat(1).currentMetadataOffset(before - 1));
        cluster.heartbeat(2);
        assertFalse(beat(cluster.beat(0).wantShutDown(true)).shouldShutDown(), "broker 1 has not read the change");
        cluster.heartbeat(1);

        assertTrue(beat(cluster.beat(0).wantShutDown(true)).shouldShutDown());
        assertTrue(cluster.image().cluster().broker(0).fenced());
    }

    @Test
    void theOnlyBrokerOfAClusterCanStop() {
        cluster.brokers(1);
        cluster.createOne(assigned("orders", on(0)));
        assertFalse(beat(cluster.beat(0).wantShutDown(true)).shouldShutDown());
        assertTrue(beat(cluster.beat(0).wantShutDown(true)).shouldShutDown());

        assertEquals(IntList.of(0), cluster.partition("orders", 0).isr());
    }

    @Test
    void replicasInAnOfflineDirectoryLoseLeadership() {
        Uuid second = new Uuid(500, 77);
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(0, 1)
                .logDirs(List.of(ControllerFixture.directory(0), second)).build());
        cluster.heartbeat(0);
        cluster.start(1);
        cluster.createOne(assigned("orders", on(1, 0)));
        beat(cluster.beat(1).offlineLogDirs(List.of(ControllerFixture.directory(1))));

        assertEquals(0, cluster.partition("orders", 0).leader());
        assertEquals(IntList.of(0), cluster.partition("orders", 0).isr());
    }

    @Test
    void directoriesThatAreCordonedGetNoNewReplicas() {
        cluster.brokers(2);
        beat(cluster.beat(0).cordonedLogDirs(List.of(ControllerFixture.directory(0))));
        cluster.createOne(ControllerFixture.topic("orders", 4, 1));

        cluster.image().topics().topic("orders").partitions().values()
                .forEach(partition -> assertEquals(1, partition.leader()));
    }

    private BrokerHeartbeatResponse beat(BrokerHeartbeatRequest.Builder request) {
        return cluster.respond(BrokerHeartbeatHandler.CALL, request.build());
    }

    private ErrorCode rejected(BrokerHeartbeatRequest.Builder request) {
        return cluster.rejection(BrokerHeartbeatHandler.CALL, request.build()).error();
    }
}
