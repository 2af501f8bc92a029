package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.node.Topology;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataFiles;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sole static voter gets additional voters with empty directories. It leads them until they have its metadata. After
 * that, wiped voters help it no more than any other candidate.
 */
class SoleVoterGrowsTest {

    private static final String OLD_TOPIC = "old";
    private static final String NEW_TOPIC = "new";
    private static final Duration MANY_ELECTION_TIMEOUTS = Duration.ofSeconds(20);

    @AutoClose
    private SimulatedCluster cluster;
    private SimulatedNode first;

    /** Runs node 1 as the only voter, stops it, and configures all controllers as voters. */
    private void runAlone(SimulatedCluster.Builder builder) {
        cluster = builder.build();
        cluster.config("seedlog.cluster.id", cluster.clusterId());
        first = cluster.node(1);
        configureVoters(List.of(first));
        first.start().awaitServing();
        cluster.createTopic(OLD_TOPIC, 1, 1);
        first.stop();
        configureVoters(cluster.controllers());
    }

    private void configureVoters(List<SimulatedNode> voters) {
        cluster.config(Topology.STATIC_VOTERS, voters.stream()
                .map(voter -> voter.id() + "@" + voter.controllerAddress())
                .collect(Collectors.joining(",")));
    }

    private void startAll() {
        cluster.nodes().forEach(SimulatedNode::start);
        awaitGrown();
    }

    private void awaitGrown() {
        cluster.awaitServing();
        cluster.awaitUntil(() -> cluster.controllers().stream().noneMatch(voter -> files(voter).isUnderRepair()));
        awaitKnownToAllBrokers(cluster, OLD_TOPIC);
    }

    private static MetadataFiles files(SimulatedNode node) {
        return new MetadataFiles(node.disk(), "/data");
    }

    private void assertNoElection() {
        var last = cluster.lastElection();
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        assertEquals(last, cluster.lastElection());
    }

    /** Commits a topic that the old voter is missing, and leaves no node running. */
    private void commitWithoutFirst() {
        first.stop();
        cluster.createTopic(NEW_TOPIC, 1, 2);
        cluster.node(2).kill();
        cluster.node(3).kill();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void votersThatStartConcurrentlyServeTheOldMetadata(int voters) {
        runAlone(ClusterDriver.simulated(voters).topology(Topology.combined(voters)));

        startAll();
    }

    @Test
    void theOldVoterWaitsForAllAddedVotersAcrossRestarts() {
        runAlone(ClusterDriver.simulated(1).brokers(3));
        first.start();
        cluster.node(2).start();
        assertNoElection();
        first.powerCut().start();
        assertNoElection();

        cluster.node(3).start();
        awaitGrown();
    }

    /** Two of them would be a majority that the old voter, which commits alone, is not part of. */
    @Test
    void addedVotersDoNotVoteWhileTheOldVoterRunsAlone() {
        runAlone(ClusterDriver.simulated(1).brokers(3));
        configureVoters(List.of(first));
        first.start().awaitServing();
        configureVoters(cluster.controllers());
        List.of(2, 3).forEach(id -> cluster.node(id).start());
        assertNoElection();
        first.kill();
        assertNoElection();

        first.start();
        awaitGrown();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void powerCutsDoNotHinderTheGrowth(long seed) {
        runAlone(ClusterDriver.simulated(seed).brokers(3).randomConditions());
        Random random = new Random(seed);
        var alone = cluster.lastElection();
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.stepUntil(() -> !alone.equals(cluster.lastElection()));
        for (int cuts = 0; cuts < 6; cuts++) {
            cluster.runFor(Duration.ofMillis(random.nextInt(1 << random.nextInt(13))));
            cluster.node(1 + random.nextInt(3)).powerCut().start();
        }

        awaitGrown();
    }

    @Test
    void wipedVotersDoNotElectTheOldVoterAfterTheGrowth() {
        runAlone(ClusterDriver.simulated(2).brokers(3));
        startAll();
        commitWithoutFirst();
        List<Runnable> backups = List.of(cluster.node(2).disk().backUp("/data"),
                cluster.node(3).disk().backUp("/data"));

        List.of(2, 3).forEach(id -> cluster.node(id).loseDisk().start());
        first.start();
        assertNoElection();

        cluster.nodes().forEach(SimulatedNode::kill);
        backups.forEach(Runnable::run);
        startAll();
        awaitKnownToAllBrokers(cluster, NEW_TOPIC);
    }

    @Test
    void aBackupOfTheSoleVoterIsNotElectedWhileAnotherVoterHasLaterRecords() {
        runAlone(ClusterDriver.simulated(3).brokers(3));
        Runnable backup = first.disk().backUp("/data");
        startAll();
        commitWithoutFirst();
        backup.run();
        SimulatedNode survivor = cluster.node(2).start();
        cluster.node(3).loseDisk().start();
        assertNoElection();
        survivor.kill();

        first.start();
        assertNoElection();

        survivor.start();
        awaitGrown();
        awaitKnownToAllBrokers(cluster, NEW_TOPIC);
    }
}
