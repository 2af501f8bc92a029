package dev.seedlog.controller.node;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.DirectoryHistory;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.IntactSinceField;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import dev.seedlog.wire.message.UnregisterBrokerRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerRegistrationHandlerTest {

    private ControllerFixture cluster = new ControllerFixture();

    @Test
    void aNewBrokerIsFencedAndItsEpochIsItsRegistrationOffset() {
        long offset = cluster.log.endOffset();
        long epoch = cluster.register(5);
        BrokerImage broker = cluster.image().cluster().broker(5);

        assertEquals(offset, epoch);
        assertEquals(epoch, broker.epoch());
        assertTrue(broker.fenced());
        assertEquals("h5", broker.endpoint("PLAINTEXT").host());
        assertEquals(List.of(ControllerFixture.directory(5)), broker.logDirs());
    }

    @Test
    void aProcessThatRegistersAgainAmendsItsRegistration() {
        long epoch = cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 1).build()).brokerEpoch();
        cluster.heartbeat(5);
        long again = cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(5, 1).rack("r1").build()).brokerEpoch();

        assertEquals(epoch, again);
        assertEquals("r1", cluster.image().cluster().broker(5).rack());
        assertFalse(cluster.image().cluster().broker(5).fenced());
    }

    @Test
    void aProcessThatIsShuttingDownAndRegistersAgainIsStillShuttingDown() {
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 1).build());
        cluster.heartbeat(5);
        cluster.createOne(assigned("orders", on(5)));
        cluster.respond(BrokerHeartbeatHandler.CALL, cluster.beat(5).wantShutDown(true).build());
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 1).build());

        assertTrue(cluster.image().cluster().broker(5).inControlledShutdown());
    }

    private PartitionImage afterRestart(int broker, boolean nothingLost, Uuid... directories) {
        long before = cluster.image().cluster().broker(broker).epoch();
        cluster.clock.advanceMillis(1);
        cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(broker, cluster.clock.nanoTime()).logDirs(List.of(directories))
                        .previousBrokerEpoch(nothingLost ? before : -1).build());
        return cluster.partition("orders", 0);
    }

    @Test
    void aBrokerWithAllDataLeadsAgainOnceItIsUnfenced() {
        cluster.brokers(1);
        cluster.createOne(assigned("orders", on(0)));
        PartitionImage restarted = afterRestart(0, true, ControllerFixture.directory(0));
        assertEquals(PartitionImage.NO_LEADER, restarted.leader());
        assertEquals(1, restarted.leaderEpoch());
        assertEquals(IntList.of(0), restarted.isr());
        cluster.heartbeat(0);

        assertEquals(0, cluster.partition("orders", 0).leader());
        assertEquals(2, cluster.partition("orders", 0).leaderEpoch());
    }

    @Test
    void brokersWithAllDataStayInTheIsrAndTheFirstUnfencedOneLeads() {
        cluster.brokers(3);
        cluster.createOne(assigned("orders", on(0, 1, 2)));
        assertEquals(1, afterRestart(0, true, ControllerFixture.directory(0)).leader());
        assertEquals(2, afterRestart(1, true, ControllerFixture.directory(1)).leader());
        PartitionImage all = afterRestart(2, true, ControllerFixture.directory(2));
        assertEquals(PartitionImage.NO_LEADER, all.leader());
        assertEquals(IntList.of(0, 1, 2), all.isr());
        cluster.heartbeat(1);

        assertEquals(1, cluster.partition("orders", 0).leader());
        assertEquals(IntList.of(0, 1, 2), cluster.partition("orders", 0).isr());
    }

    @Test
    void aBrokerThatLostDataIsRemovedFromTheIsr() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        afterRestart(1, true, ControllerFixture.directory(1));
        PartitionImage partition = afterRestart(0, false, ControllerFixture.directory(0));
        assertEquals(IntList.of(1), partition.isr());
        cluster.heartbeat(0);
        assertEquals(PartitionImage.NO_LEADER, cluster.partition("orders", 0).leader(), "broker 0 is not in the ISR");
        cluster.heartbeat(1);

        assertEquals(1, cluster.partition("orders", 0).leader());
    }

    /** A Kafka broker reads its previous epoch only once, so if rejected it would retry until its startup fails. */
    @Test
    void aStalePreviousEpochFromAKafkaBrokerCountsAsAnUncleanShutdown() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        long before = cluster.image().cluster().broker(1).epoch();
        afterRestart(1, true, ControllerFixture.directory(1));

        cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(1, 70).previousBrokerEpoch(before).build());

        assertEquals(IntList.of(0), cluster.partition("orders", 0).isr());
    }

    @Test
    void aDirectoryLastUsedByKafkaIsNotMistakenForARestoredBackup() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        var history = new DirectoryHistory(ControllerFixture.directory(1), List.of(new Uuid(7, 7)));

        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(1, 70)
                .unknownTaggedFields(Extension.fields(DirectoryHistory.toField(List.of(history)))).build());

        assertFalse(cluster.partition("orders", 0).isIncomplete(1));
    }

    /** A process that was killed after its registration may not have stored its new epoch. */
    @Test
    void rejectsAnOutdatedPreviousBrokerEpoch() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        long before = cluster.image().cluster().broker(1).epoch();
        afterRestart(1, true, ControllerFixture.directory(1));
        long epoch = cluster.image().cluster().broker(1).epoch();
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, cluster.rejection(BrokerRegistrationHandler.CALL,
                cluster.seedlogRegistration(1, 70).unknownTaggedFields(Extension.fields(new IntactSinceField(before)))
                        .build())
                .error());
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, cluster.rejection(BrokerRegistrationHandler.CALL,
                cluster.seedlogRegistration(1, 70).previousBrokerEpoch(before).build()).error());
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(1, 70).previousBrokerEpoch(epoch).build());

        assertEquals(IntList.of(0, 1), cluster.partition("orders", 0).isr());
    }

    @Test
    void aBrokerWithAllDataDelaysUncleanElections() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(CreatableTopicConfig.builder()
                .name("unclean.leader.election.enable").value("true").build())));
        afterRestart(1, false, ControllerFixture.directory(1));
        cluster.heartbeat(1);
        assertEquals(PartitionImage.NO_LEADER, afterRestart(0, true, ControllerFixture.directory(0)).leader());
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 1);

        assertEquals(1, cluster.partition("orders", 0).leader());
    }

    @Test
    void aRegisteredBrokerWithoutHeartbeatsLeavesTheIsr() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        assertEquals(IntList.of(0, 1), afterRestart(1, true, ControllerFixture.directory(1)).isr());
        cluster.passWhileAlive(ControllerFixture.SESSION_MS - 1_000, 0);
        assertEquals(IntList.of(0, 1), cluster.partition("orders", 0).isr());
        cluster.passWhileAlive(4_000, 0);

        assertEquals(IntList.of(0), cluster.partition("orders", 0).isr());
    }

    /** The records in a missing directory are not lost, so a replica that lost records must not lead instead. */
    @Test
    void replicasInAMissingDirectoryStayInTheElr() {
        cluster = ControllerFixture.withElr().brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(CreatableTopicConfig.builder()
                .name("min.insync.replicas").value("2").build())));
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        afterRestart(0, true, new Uuid(77, 7));
        PartitionImage partition = afterRestart(1, false, ControllerFixture.directory(1));
        cluster.heartbeat(0);
        cluster.heartbeat(1);
        assertEquals(IntList.of(0), partition.elr());
        assertEquals(PartitionImage.NO_LEADER, cluster.partition("orders", 0).leader());
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        afterRestart(0, true, ControllerFixture.directory(0));
        cluster.heartbeat(0);

        assertEquals(0, cluster.partition("orders", 0).leader());
    }

    @Test
    void replicasInAMissingDirectoryLeaveTheIsr() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        PartitionImage partition = afterRestart(0, true, new Uuid(77, 7));

        assertEquals(IntList.of(1), partition.isr());
        assertEquals(1, partition.leader());
    }

    @Test
    void aSecondBrokerWithTheIdOfALiveOneIsRejected() {
        cluster.start(5);
        Uuid other = new Uuid(9, 9);
        assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                rejected(cluster.registration(5, 99).logDirs(List.of(other))));
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);

        long epoch = cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(5, 99).logDirs(List.of(other)).build()).brokerEpoch();
        assertEquals(epoch, cluster.image().cluster().broker(5).epoch());
    }

    @Test
    void aCloneOnAnotherHostDoesNotReplaceALiveBroker() {
        cluster.start(5);
        var elsewhere = BrokerRegistrationRequest.Listener.builder().name("PLAINTEXT").host("clone").port(9092).build();
        assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                rejected(cluster.registration(5, 99).listeners(List.of(elsewhere))));
    }

    @Test
    void aProcessThatLocksAllLogDirectoriesReplacesTheRegisteredOneImmediately() {
        long dead = cluster.start(5);
        long epoch = cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 99).build()).brokerEpoch();

        assertTrue(epoch > dead);
        assertTrue(cluster.image().cluster().broker(5).fenced());
        cluster.heartbeat(5);
        assertFalse(cluster.image().cluster().broker(5).fenced());

        List<Uuid> more = List.of(ControllerFixture.directory(5), new Uuid(9, 9));
        assertTrue(cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 100).logDirs(more)
                .build()).brokerEpoch() > epoch, "a directory was added");
        cluster.heartbeat(5);
        assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, rejected(cluster.registration(5, 101)),
                "a directory is missing");
    }

    @Test
    void aNewControllerAcceptsARestartedBrokerWithoutHeartbeats() {
        cluster.start(5);
        cluster.host.end();
        cluster.host.begin(2);
        for (int i = 0; i < cluster.log.endOffset(); i++) {
            cluster.host.replay(cluster.log.records().get(i), i);
        }
        cluster.host.loaded();
        long epoch = cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 99).build()).brokerEpoch();

        assertEquals(epoch, cluster.image().cluster().broker(5).epoch());
    }

    @Test
    void aRestartedBrokerIsInNoIsrUntilItHasCaughtUp() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        cluster.heartbeat(1);
        cluster.register(0);
        PartitionImage partition = cluster.partition("orders", 0);

        assertEquals(IntList.of(1), partition.isr());
        assertEquals(1, partition.leader());
    }

    @Test
    void theOnlyIsrMemberStaysInItAndLeadsAfterItsRestart() {
        cluster.brokers(1);
        cluster.createOne(assigned("orders", on(0)));
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        cluster.register(0);
        assertEquals(PartitionImage.NO_LEADER, cluster.partition("orders", 0).leader());
        assertEquals(IntList.of(0), cluster.partition("orders", 0).isr());
        cluster.heartbeat(0);

        assertEquals(0, cluster.partition("orders", 0).leader());
        assertEquals(2, cluster.partition("orders", 0).leaderEpoch());
    }

    @Test
    void aBrokerOfAnotherClusterIsRejected() {
        assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, rejected(cluster.registration(5, 1).clusterId("other")));
    }

    @Test
    void aBrokerThatDoesNotSupportAFinalizedFeatureIsRejected() {
        BrokerRegistrationRequest.Feature old = BrokerRegistrationRequest.Feature.builder().name("metadata.version")
                .minSupportedVersion((short) 7).maxSupportedVersion((short) 29).build();
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, rejected(cluster.registration(5, 1).features(List.of(old))));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, rejected(cluster.registration(5, 1).features(List.of())));
        ControllerFixture withElr = ControllerFixture.withElr();
        BrokerRegistrationRequest request = withElr.registration(5, 1).build();

        assertEquals(ErrorCode.UNSUPPORTED_VERSION, withElr.rejection(BrokerRegistrationHandler.CALL,
                request.toBuilder().features(request.features().subList(0, 1)).build()).error());
    }

    @Test
    void rejectsInvalidDirectoryIds() {
        cluster.register(4);
        Uuid taken = ControllerFixture.directory(4);
        assertEquals(ErrorCode.INVALID_REGISTRATION, rejected(cluster.registration(5, 1).logDirs(List.of())));
        assertEquals(ErrorCode.INVALID_REGISTRATION,
                rejected(cluster.registration(5, 1).logDirs(List.of(DirectoryIds.LOST))));
        assertEquals(ErrorCode.INVALID_REGISTRATION, rejected(cluster.registration(5, 1).logDirs(List.of(taken))));
        Uuid own = ControllerFixture.directory(5);
        assertEquals(ErrorCode.INVALID_REGISTRATION, rejected(cluster.registration(5, 1).logDirs(List.of(own, own))));
    }

    @Test
    void rejectsZooKeeperBrokers() {
        assertEquals(ErrorCode.BROKER_ID_NOT_REGISTERED,
                rejected(cluster.registration(5, 1).isMigratingZkBroker(true)));
    }

    @Test
    void unregisteringABrokerRemovesItsState() {
        cluster.brokers(2);
        cluster.createOne(assigned("orders", on(0, 1)));
        cluster.respond(NodeRegistrationHandler.UNREGISTER_CALL,
                UnregisterBrokerRequest.builder().brokerId(0).build());

        assertEquals(IntList.of(1), cluster.partition("orders", 0).isr());
        assertEquals(1, cluster.partition("orders", 0).leader());
        assertEquals(ErrorCode.BROKER_ID_NOT_REGISTERED, cluster.rejection(
                NodeRegistrationHandler.UNREGISTER_CALL,
                UnregisterBrokerRequest.builder().brokerId(0).build()).error());
    }

    private ErrorCode rejected(BrokerRegistrationRequest.Builder request) {
        return cluster.rejection(BrokerRegistrationHandler.CALL, request.build()).error();
    }
}
