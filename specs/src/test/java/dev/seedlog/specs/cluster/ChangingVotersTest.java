package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Voters are added and removed (KIP-853). */
class ChangingVotersTest {

    private static final long SECOND = SimCluster.SECOND;

    private final SimCluster cluster = new SimCluster(1, SimOptions.calm(), "controller", "controller", "controller",
            "broker").withChangingVoters();
    private final Voters voters = new Voters(cluster);
    private final HostPort broker = cluster.member(4).clients();

    private void start() {
        cluster.format(cluster.member(1), true);
        cluster.members.forEach(cluster::start);
        cluster.awaitReady();
        cluster.createTopic(cluster.member(4), "first");
    }

    private void add(int id) {
        cluster.world.runFor(SECOND);
        assertEquals(0, voters.add(broker, cluster.member(id), voters.directory(broker, id)));
    }

    @Test
    void addedVotersReplaceAFailedLeader() {
        start();
        add(2);
        add(3);
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
        cluster.member(1).machine().powerCut();
        cluster.createTopic(cluster.member(4), "second");
        assertNotEquals(1, cluster.awaitLeader().id());
        cluster.start(cluster.member(1));
        cluster.awaitReady();
        cluster.awaitSeen("first");
        cluster.awaitSeen("second");
    }

    @Test
    void aRemovedLeaderResignsAndOthersContinue() {
        start();
        add(2);
        add(3);
        assertEquals(0, voters.remove(broker, 1, voters.directory(broker, 1)));
        cluster.createTopic(cluster.member(4), "second");
        assertNotEquals(1, cluster.awaitLeader().id());
        assertEquals(List.of(2, 3), voters.ids(broker));
        cluster.member(1).machine().kill();
        cluster.createTopic(cluster.member(4), "third");
        cluster.awaitSeen("third");
    }

    @Test
    void aVoterThatLostItsDiskIsReplacedByItself() {
        start();
        add(2);
        add(3);
        Uuid lost = voters.directory(broker, 3);
        cluster.loseDisk(cluster.member(3));
        cluster.start(cluster.member(3));
        cluster.awaitReady();
        cluster.world.runFor(3 * SECOND);
        assertEquals(0, voters.remove(broker, 3, lost));
        Uuid found = voters.directory(broker, 3);
        assertNotEquals(lost, found);
        assertEquals(0, voters.add(broker, cluster.member(3), found));
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
    }

    @Test
    void votersSurviveSnapshotsAndRestarts() {
        cluster.with("metadata.log.max.record.bytes.between.snapshots", "1000");
        start();
        add(2);
        add(3);
        for (int i = 0; i < 10; i++) {
            cluster.createTopic(cluster.member(4), "topic-" + i);
        }
        cluster.members.forEach(member -> member.machine().powerCut());
        cluster.members.forEach(cluster::start);
        cluster.awaitReady();
        assertEquals(List.of(1, 2, 3), voters.ids(broker));
        cluster.awaitSeen("topic-9");
    }

    @Test
    void rejectsInvalidVoterChanges() {
        start();
        Uuid second = voters.directory(broker, 2);
        Uuid nobodys = new Uuid(7, 7);
        assertEquals(ErrorCode.INVALID_REQUEST.code(), voters.remove(broker, 1, voters.directory(broker, 1)));
        assertEquals(ErrorCode.VOTER_NOT_FOUND.code(), voters.remove(broker, 2, second));
        assertEquals(ErrorCode.VOTER_NOT_FOUND.code(), voters.remove(broker, 1, nobodys));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), voters.add(broker, cluster.member(2), nobodys));
        assertEquals(ErrorCode.INVALID_REQUEST.code(), voters.add(broker, cluster.member(2), Uuid.ZERO));
        add(2);
        assertEquals(ErrorCode.DUPLICATE_VOTER.code(), voters.add(broker, cluster.member(2), second));
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                voters.add(cluster.member(3).controllers(), cluster.member(3), nobodys));
    }

    @Test
    void rejectsChangesOfStaticVoters() {
        SimCluster fixed = new SimCluster(2, SimOptions.calm(), "controller", "controller", "controller", "broker")
                .start().awaitReady();
        Voters ofFixed = new Voters(fixed);
        HostPort asked = fixed.member(4).clients();
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), ofFixed.remove(asked, 1, ofFixed.directory(asked, 1)));
    }

    @Test
    void votersInTheConfigurationAreIgnoredAndReported() {
        String ignored = "kafka.controller:type=KafkaController,name=IgnoredStaticVoters";
        start();
        assertEquals(0, cluster.metric(1, ignored));
        cluster.member(1).machine().kill();
        cluster.with("controller.quorum.voters", "1@" + cluster.member(1).controllers());
        cluster.start(cluster.member(1));
        cluster.member(4).machine().kill();
        cluster.start(cluster.member(4));
        cluster.awaitReady();
        assertEquals(1, cluster.metric(1, ignored));
        assertEquals(1, cluster.metric(4, "kafka.server:type=broker-metadata-metrics.ignored-static-voters"));
    }

    @Test
    void aChangeIsReportedUntilItIsCommitted() {
        String uncommitted = "kafka.server:type=raft-metrics.uncommitted-voter-change";
        start();
        add(2);
        add(3);
        assertEquals(0, cluster.metric(1, uncommitted));
        Uuid directory = voters.directory(broker, 3);
        List<SimNode> others = List.of(cluster.member(2).machine(), cluster.member(3).machine());
        others.forEach(SimNode::pause);
        voters.removeLater(broker, 3, directory, () -> {});
        cluster.awaitMetric("the change is in the log", () -> cluster.metric(1, uncommitted) == 1);
        others.forEach(SimNode::resume);
        cluster.awaitMetric("the change is committed", () -> cluster.metric(1, uncommitted) == 0);
    }
}
