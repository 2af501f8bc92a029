package dev.seedlog.controller.partition;

import static dev.seedlog.controller.ControllerFixture.assigned;
import static dev.seedlog.controller.ControllerFixture.on;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One partition on brokers 0 and 1 of three, led by 0. */
class AssignReplicasToDirsHandlerTest {

    private static final Uuid NEW = new Uuid(600, 1);

    private ControllerFixture cluster = new ControllerFixture().brokers(3);
    private Uuid topic;

    @BeforeEach
    void aPartition() {
        topic = cluster.createOne(assigned("orders", on(0, 1))).topicId();
    }

    @Test
    void assigningAReplicaToAReplacementDirectoryDoesNotAddItToTheIsr() {
        register(1, NEW);
        cluster.heartbeat(1);
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 1, 2);
        assertEquals(PartitionImage.NO_LEADER, partition().leader(), "the directory of the replica is lost");
        assertEquals(ErrorCode.NONE, cluster.assign(1, NEW, topic, 0));

        assertEquals(NEW, partition().assignment().directory(1));
        assertEquals(IntList.of(0), partition().isr(), "only broker 0 has all acknowledged records");
        cluster.start(0);
        assertEquals(0, partition().leader());
    }

    @Test
    void aReplicaLeavesTheElrOnlyWhenItIsReportedAsIncomplete() {
        startWithElr();
        cluster.clock.advanceMillis(ControllerFixture.SESSION_MS + 1);
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(1, 77).logDirs(List.of(NEW))
                .previousBrokerEpoch(cluster.image().cluster().broker(1).epoch()).build());
        assertEquals(IntList.of(1), partition().elr());
        assertEquals(ErrorCode.NONE, cluster.assign(1, ControllerFixture.directory(1), topic, 0));
        assertEquals(IntList.of(1), partition().elr(), "the directory is only offline");
        assertEquals(ErrorCode.NONE, cluster.assign(1, DirectoryIds.INCOMPLETE, topic, 0));

        assertEquals(IntList.empty(), partition().elr());
    }

    /** Seed 20261226500545: broker 1 was elected, and the log in the source directory was truncated. */
    @Test
    void aReplicaLeadsAgainIfTheDestinationOfItsLogDirectoryMoveFails() {
        Uuid source = ControllerFixture.directory(0);
        cluster = ControllerFixture.withElr();
        cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(0, 77).logDirs(List.of(source, NEW)).build());
        cluster.heartbeat(0);
        cluster.start(1);
        topic = cluster.createOne(assigned("orders", on(0, 1))).topicId();
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 0);
        cluster.heartbeat(1);
        cluster.assign(0, NEW, topic, 0);
        cluster.respond(BrokerHeartbeatHandler.CALL, cluster.beat(0).offlineLogDirs(List.of(NEW)).build());
        assertEquals(PartitionImage.NO_LEADER, partition().leader());
        cluster.assign(0, source, topic, 0);

        assertEquals(0, partition().leader());
        assertEquals(LeaderRecoveryState.RECOVERED, partition().recovery());
    }

    @Test
    void skipsUnchangedAssignments() {
        long before = cluster.log.endOffset();
        assertEquals(ErrorCode.NONE, cluster.assign(1, ControllerFixture.directory(1), topic, 0));
        assertEquals(before, cluster.log.endOffset());
    }

    @Test
    void aReplicaInADirectoryThatIsOfflineIsLost() {
        assertEquals(ErrorCode.NONE, cluster.assign(0, new Uuid(700, 7), topic, 0));
        assertEquals(1, partition().leader());
        assertEquals(IntList.of(1), partition().isr());
    }

    @Test
    void rejectsUnknownPartitionsNonReplicasAndStaleBrokerEpochs() {
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, cluster.assign(0, NEW, new Uuid(9, 9), 0));
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, cluster.assign(0, NEW, topic, 5));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, cluster.assign(2, NEW, topic, 0));
        AssignReplicasToDirsRequest stale = AssignReplicasToDirsRequest.builder().brokerId(0).brokerEpoch(-1).build();
        assertEquals(ErrorCode.STALE_BROKER_EPOCH,
                cluster.rejection(AssignReplicasToDirsHandler.CALL, stale).error());
    }

    private void startWithElr() {
        cluster = ControllerFixture.withElr().brokers(3);
        topic = cluster.createOne(assigned("orders", on(0, 1)).configs(List.of(CreatableTopicConfig.builder()
                .name("min.insync.replicas").value("2").build()))).topicId();
    }

    private void register(int broker, Uuid directory) {
        cluster.passWhileAlive(ControllerFixture.SESSION_MS + 3_000, 0, 2);
        cluster.respond(BrokerRegistrationHandler.CALL,
                cluster.registration(broker, 77).logDirs(List.of(directory)).build());
    }

    private PartitionImage partition() {
        return cluster.partition("orders", 0);
    }
}
