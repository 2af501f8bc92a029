package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.node.RecoverOptions;
import dev.seedlog.node.RecoverProgram;
import dev.seedlog.quorum.QuorumObserver;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.fault.MetadataFiles;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.specs.cluster.SimCluster.Member;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controllers that lost their disks write another history under the same cluster id. No survivor follows it. */
class OtherHistoryTest {

    private static final String CONTROLLER = "controller";
    private static final String BROKER = "broker";

    private final List<String> printed = new ArrayList<>();
    private SimCluster cluster;

    private void start(long seed, String... roles) {
        cluster = new SimCluster(seed, SimOptions.calm(), roles).start().awaitReady();
        cluster.createTopic(cluster.member(roles.length), "precious");
        cluster.awaitSeen("precious");
    }

    private void formatAgain(boolean standalone, int... ids) {
        for (int id : ids) {
            cluster.loseDisk(cluster.member(id));
        }
        for (int id : ids) {
            cluster.format(cluster.member(id), standalone);
        }
    }

    /** Starts nodes whose commits are not compared with those of the first history. */
    private void startUnwatched(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.start(cluster.member(id), QuorumObserver.NONE));
        cluster.await("they serve", () -> IntStream.of(ids)
                .allMatch(id -> cluster.member(id).machine().bootstrap() != null));
    }

    private static MetadataFiles files(Member member) {
        return new MetadataFiles(member.machine().disk(), "/data");
    }

    private void assertStopsIntact(Member member, Runnable meetsOtherHistory) {
        Map<String, ByteBuffer> before = files(member).records();
        List<String> logs = member.machine().disk().names("/data", true).stream()
                .filter(name -> name.startsWith("precious")).toList();
        meetsOtherHistory.run();
        cluster.await("it stops", () -> !member.machine().running());

        assertTrue(member.machine().fatalReason().contains("another history"), member.machine().fatalReason());
        assertEquals(before, files(member).records());
        assertTrue(member.machine().disk().names("/data", true).containsAll(logs));
    }

    private void assertStopsAtEachStart(Member member) {
        for (int starts = 0; starts < 2; starts++) {
            assertStopsIntact(member, () -> cluster.start(member, QuorumObserver.NONE));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0, 0", "3, 0, 5", "4, 0, 5", "5, 2, 0", "6, 2, 5"})
    void aSurvivingVoterStops(long seed, int moreElections, int newTopics) {
        start(seed, SimCluster.BOTH, SimCluster.BOTH, SimCluster.BOTH);
        for (int i = 0; i < moreElections; i++) {
            Member leader = cluster.awaitLeader();
            leader.machine().kill();
            cluster.start(leader);
            cluster.awaitReady();
        }
        cluster.member(1).machine().kill();
        formatAgain(false, 2, 3);
        startUnwatched(2, 3);
        for (int i = 0; i < newTopics; i++) {
            cluster.createTopic(cluster.member(2), "new-" + i);
        }

        assertStopsAtEachStart(cluster.member(1));
    }

    @Test
    void aRunningBrokerStopsAndKeepsItsPartitions() {
        start(7, CONTROLLER, BROKER);
        formatAgain(false, 1);

        assertStopsIntact(cluster.member(2), () -> startUnwatched(1));
        assertStopsAtEachStart(cluster.member(2));
    }

    @Test
    void aSnapshotOfAnotherHistoryIsNotInstalled() {
        start(8, CONTROLLER, BROKER);
        cluster.member(2).machine().kill();
        formatAgain(false, 1);
        cluster.with("metadata.log.max.record.bytes.between.snapshots", "200").with("metadata.max.retention.bytes", "1")
                .add(BROKER);
        startUnwatched(1, 3);
        for (int i = 0; i < 20; i++) {
            cluster.createTopic(cluster.member(3), "new-" + i);
        }

        assertStopsAtEachStart(cluster.member(2));
        assertTrue(cluster.member(2).machine().fatalReason().contains("its snapshot"));
    }

    @Test
    void aHealthyQuorumIgnoresAControllerThatFoundsTheClusterAgain() {
        cluster = new SimCluster(9, SimOptions.calm(), CONTROLLER, CONTROLLER, CONTROLLER, BROKER).withChangingVoters();
        cluster.format(cluster.member(1), true);
        startUnwatched(1, 2, 3, 4);
        Voters voters = new Voters(cluster);
        HostPort leader = cluster.member(1).controllers();
        for (int id : List.of(2, 3)) {
            assertEquals(0, voters.add(leader, cluster.member(id), voters.directory(leader, id)));
        }
        cluster.createTopic(cluster.member(4), "precious");
        formatAgain(true, 1);
        startUnwatched(1);
        cluster.world.runFor(30 * SimCluster.SECOND);

        cluster.awaitReady().createTopic(cluster.member(4), "later");
        assertTrue(cluster.sees(cluster.member(4), "precious"));
    }

    @Test
    void aFirstControllerWithoutItsDiskFoundsNoCluster() {
        cluster = new SimCluster(10, SimOptions.calm(), SimCluster.BOTH).withChangingVoters();
        Member first = cluster.member(1);
        cluster.start(first);
        cluster.await("it stops", () -> !first.machine().running());

        assertTrue(first.machine().fatalReason().contains("seedlog format --standalone"));
        assertEquals(List.of(), first.machine().disk().names("/data", true));
    }

    @Test
    void aClusterThatHasFoundedItselfIsJoinedOnlyWithQuorumSettings() {
        cluster = new SimCluster(11, SimOptions.calm(), SimCluster.BOTH, BROKER).with("controller.quorum.voters", null);
        startUnwatched(1);
        cluster.withChangingVoters().start(cluster.member(2));
        cluster.world.runFor(5 * SimCluster.SECOND);
        assertNull(cluster.member(2).machine().bootstrap());

        cluster.member(1).machine().kill();
        startUnwatched(1);
        cluster.awaitReady();
    }

    /** Runs {@code seedlog recover} on a node, and returns its error or null. */
    private String recover(int id, List<String> sources, String chosen, boolean execute) {
        Member member = cluster.member(id);
        member.machine().start(1, new RecoverProgram(cluster.config(member), CodecInstances.pureJava(),
                new RecoverOptions(sources, chosen, execute), printed::add));
        cluster.await("it ends", () -> !member.machine().running());
        return member.machine().fatalReason();
    }

    @Test
    void recoverLetsTheOperatorChooseBetweenHistoriesAndKeepsTheOldFiles() {
        start(12, CONTROLLER, BROKER);
        cluster.member(2).machine().kill();
        formatAgain(false, 1);
        startUnwatched(1);
        Member controller = cluster.member(1);
        controller.machine().kill();
        files(cluster.member(2)).copyTo(cluster.world, controller.machine(), "/copy");
        Map<String, ByteBuffer> before = files(controller).records();
        List<String> names = controller.machine().disk().names("/data", true);

        assertTrue(recover(1, List.of("/copy"), null, true).contains("different histories"));
        assertNull(recover(1, List.of(), "/copy", false));
        assertEquals(before, files(controller).records());
        assertEquals(names, controller.machine().disk().names("/data", true));

        assertNull(recover(1, List.of(), "/copy", true));
        String kept = controller.machine().disk().names("/data", true).stream()
                .filter(name -> name.contains("before-recover")).findFirst().orElseThrow();
        before.forEach((name, content) -> assertArrayEquals(content.array(),
                controller.machine().disk().content("/data/" + kept + "/" + name)));
        startUnwatched(1, 2);
        assertTrue(cluster.sees(cluster.member(2), "precious"), printed::toString);
    }

    @Test
    void aNodeThatHasCommittedMoreThanTheRecoveredCopyStops() {
        start(13, CONTROLLER, BROKER);
        Member controller = cluster.member(1);
        controller.machine().kill();
        files(controller).copyTo(cluster.world, controller.machine(), "/old");
        startUnwatched(1);
        cluster.createTopic(cluster.member(2), "precious-too");
        cluster.awaitSeen("precious-too");
        controller.machine().kill();

        assertNull(recover(1, List.of(), "/old", true));
        assertTrue(printed.stream().anyMatch(line -> line.startsWith("WARNING")), printed::toString);
        assertStopsIntact(cluster.member(2), () -> startUnwatched(1));
    }
}
