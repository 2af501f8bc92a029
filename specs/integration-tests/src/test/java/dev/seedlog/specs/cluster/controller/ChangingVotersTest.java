package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.logging.CollectedLog;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.cluster.VoterAdmin;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Voters are added and removed (KIP-853). */
class ChangingVotersTest {

    @AutoClose
    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).controllers(3).brokers(1).dynamicVoters().build();

    private final VoterAdmin voters = new VoterAdmin(cluster);
    private final HostPort broker = cluster.node(4).address();

    private void start() {
        cluster.start();
        createTopicThrough(cluster.node(4), "first");
    }

    private void add(int id) {
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(0, voters.add(broker, cluster.node(id), voters.directory(broker, id)));
    }

    @Test
    void controllersJoinByThemselvesIfEnabled() {
        cluster.node(2).config("controller.quorum.auto.join.enable", "true");
        start();
        cluster.runFor(Duration.ofSeconds(10));
        assertEquals(List.of(1, 2), voters.ids(broker));
        add(3);
        Uuid lost = voters.directory(broker, 2);

        cluster.node(2).loseDisk().start();

        cluster.runFor(Duration.ofSeconds(10));
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
        assertNotEquals(lost, voters.directory(broker, 2));
        cluster.node(1).powerCut();
        createTopicThrough(cluster.node(4), "second");
    }

    @Test
    void voterChangesAreAudited() {
        start();
        try (CollectedLog log = new CollectedLog("audit")) {
            add(2);
            Uuid directory = voters.directory(broker, 2);
            voters.remove(broker, 2, directory);
            for (String api : List.of("AddRaftVoter", "RemoveRaftVoter")) {
                String expected = ".*" + api + ".*CONTROLLER:2.*SUCCESS.*directoryId=" + directory + ".*";
                assertEquals(2, log.lines().stream().filter(line -> line.matches(expected)).count(),
                        "the broker and the controller each record the change: " + log.lines());
            }
        }
    }

    @Test
    void addedVotersReplaceAFailedLeader() {
        start();
        add(2);
        add(3);
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
        cluster.node(1).powerCut();
        createTopicThrough(cluster.node(4), "second");
        assertNotEquals(1, cluster.activeController().id());
        cluster.node(1).start();
        cluster.awaitServing();
        awaitKnownToAllBrokers(cluster, "first");
        awaitKnownToAllBrokers(cluster, "second");
    }

    @Test
    void aRemovedLeaderResignsAndOthersContinue() {
        start();
        add(2);
        add(3);
        assertEquals(0, voters.remove(broker, 1, voters.directory(broker, 1)));
        createTopicThrough(cluster.node(4), "second");
        assertNotEquals(1, cluster.activeController().id());
        assertEquals(List.of(2, 3), voters.ids(broker));
        cluster.node(1).kill();
        createTopicThrough(cluster.node(4), "third");
        awaitKnownToAllBrokers(cluster, "third");
    }

    @Test
    void aVoterThatLostItsDiskIsReplacedByItself() {
        start();
        add(2);
        add(3);
        Uuid lost = voters.directory(broker, 3);
        cluster.node(3).loseDisk();
        cluster.node(3).start();
        cluster.awaitServing();
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(0, voters.remove(broker, 3, lost));
        Uuid found = voters.directory(broker, 3);
        assertNotEquals(lost, found);
        assertEquals(0, voters.add(broker, cluster.node(3), found));
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
    }

    @Test
    void votersSurviveSnapshotsAndRestarts() {
        cluster.config("metadata.log.max.record.bytes.between.snapshots", "1000");
        start();
        add(2);
        add(3);
        for (int i = 0; i < 10; i++) {
            createTopicThrough(cluster.node(4), "topic-" + i);
        }
        cluster.nodes().forEach(node -> node.powerCut());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
        awaitKnownToAllBrokers(cluster, "topic-9");
    }

    @Test
    void rejectsInvalidVoterChanges() {
        start();
        Uuid second = voters.directory(broker, 2);
        Uuid nobodys = new Uuid(7, 7);
        assertEquals(ErrorCode.INVALID_REQUEST.code(), voters.remove(broker, 1, voters.directory(broker, 1)));
        assertEquals(ErrorCode.VOTER_NOT_FOUND.code(), voters.remove(broker, 2, second));
        assertEquals(ErrorCode.VOTER_NOT_FOUND.code(), voters.remove(broker, 1, nobodys));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), voters.add(broker, cluster.node(2), nobodys));
        assertEquals(ErrorCode.INVALID_REQUEST.code(), voters.add(broker, cluster.node(2), Uuid.ZERO));
        add(2);
        assertEquals(ErrorCode.DUPLICATE_VOTER.code(), voters.add(broker, cluster.node(2), second));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                voters.add(cluster.node(3).controllerAddress(), cluster.node(3), nobodys));
    }

    @Test
    void rejectsChangesOfStaticVoters() {
        try (SimulatedCluster fixed = ClusterDriver.simulated(2).controllers(3).brokers(1)
                .start()) {
            VoterAdmin ofFixed = new VoterAdmin(fixed);
            HostPort asked = fixed.node(4).address();
            assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), ofFixed.remove(asked, 1, ofFixed.directory(asked, 1)));
        }
    }

    @Test
    void votersInTheConfigurationAreIgnoredAndReported() {
        String ignored = "kafka.controller:type=KafkaController,name=IgnoredStaticVoters";
        start();
        assertEquals(0, cluster.node(1).metric(ignored));
        cluster.node(1).kill();
        cluster.config("controller.quorum.voters", "1@" + cluster.node(1).controllerAddress());
        cluster.node(1).start();
        cluster.node(4).kill().start();
        cluster.awaitServing();
        assertEquals(1, cluster.node(1).metric(ignored));
        assertEquals(1, cluster.node(4).metric("kafka.server:type=broker-metadata-metrics.ignored-static-voters"));
    }

    @Test
    void aChangeIsReportedUntilItIsCommitted() {
        String uncommitted = "kafka.server:type=raft-metrics.uncommitted-voter-change";
        start();
        add(2);
        add(3);
        assertEquals(0, cluster.node(1).metric(uncommitted));
        Uuid directory = voters.directory(broker, 3);
        List<SimulatedNode> others = List.of(cluster.node(2), cluster.node(3));
        others.forEach(SimulatedNode::pause);
        voters.sendRemoval(broker, 3, directory);
        cluster.awaitUntil("the change is in the log", () -> cluster.node(1).metric(uncommitted) == 1);
        others.forEach(SimulatedNode::resume);
        cluster.awaitUntil("the change is committed", () -> cluster.node(1).metric(uncommitted) == 0);
    }
}
