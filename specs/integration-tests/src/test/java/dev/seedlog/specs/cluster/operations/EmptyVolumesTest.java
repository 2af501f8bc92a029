package dev.seedlog.specs.cluster.operations;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.knowsTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataFiles;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes with {@code seedlog.cluster.id} format their empty directories, as in a container. A voter whose disk was
 * wiped does not bootstrap a second cluster, and does not vote before it has the metadata again.
 */
class EmptyVolumesTest {

    private static final String CLUSTER_ID = "seedlog.cluster.id";
    private static final String TOPIC = "precious";
    private static final Duration MANY_ELECTION_TIMEOUTS = Duration.ofSeconds(20);

    @AutoClose
    private SimulatedCluster cluster;

    private void build(SimulatedCluster.Builder builder) {
        cluster = builder.build();
        cluster.config(CLUSTER_ID, cluster.clusterId());
    }

    private void start(SimulatedCluster.Builder builder) {
        build(builder);
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
    }

    private void createTopic() {
        cluster.createTopic(TOPIC, 1, cluster.brokers().size());
        awaitKnownToAllBrokers(cluster, TOPIC);
    }

    private static MetadataFiles files(SimulatedNode node) {
        return new MetadataFiles(node.disk(), "/data");
    }

    private void awaitRepaired(SimulatedNode node) {
        node.awaitServing();
        cluster.awaitUntil(() -> !files(node).isUnderRepair());
    }

    private void assertNoElection() {
        var last = cluster.lastElection();
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        assertEquals(last, cluster.lastElection());
    }

    private SimulatedNode voterAfter(SimulatedNode voter) {
        return cluster.node(voter.id() % cluster.controllers().size() + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void votersFoundAClusterWithoutAFormatCommand(int voters) {
        start(ClusterDriver.simulated(1).controllers(voters).brokers(1));

        createTopic();
    }

    @Test
    void aNewClusterWaitsForAllVoters() {
        build(ClusterDriver.simulated(2).brokers(3));
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        assertFalse(cluster.node(1).isServing());

        cluster.node(3).start();
        cluster.awaitServing();
    }

    @Test
    void aWipedVoterDoesNotElectOneThatIsMissingCommittedRecords() {
        start(ClusterDriver.simulated(3).controllers(3).brokers(1));
        cluster.controllers().forEach(this::awaitRepaired);
        SimulatedNode leader = cluster.activeController();
        SimulatedNode wiped = voterAfter(leader);
        SimulatedNode behind = voterAfter(wiped).kill();
        createTopic();
        leader.kill();
        wiped.loseDisk().start();
        behind.start();
        assertNoElection();
        wiped.powerCut().start();
        assertNoElection();

        leader.start();
        awaitRepaired(wiped);
        leader.kill();
        cluster.createTopic("later", 1, 1);
        assertTrue(knowsTopic(cluster.node(4), TOPIC));
    }

    @Test
    void aWipedVoterDoesNotFollowALeaderThatItHelpedToReplace() {
        start(ClusterDriver.simulated(4).controllers(3).brokers(1)
                .config("controller.quorum.fetch.timeout.ms", "20000"));
        cluster.controllers().forEach(this::awaitRepaired);
        SimulatedNode deposed = cluster.activeController().pause();
        cluster.awaitUntil(() -> cluster.activeController() != deposed);
        SimulatedNode leader = cluster.activeController();
        SimulatedNode wiped = voterAfter(leader) == deposed ? voterAfter(deposed) : voterAfter(leader);
        createTopic();
        leader.kill();
        wiped.loseDisk().start();
        cluster.runFor(Duration.ofSeconds(1));
        deposed.resume();
        cluster.runFor(MANY_ELECTION_TIMEOUTS.multipliedBy(4));
        assertTrue(files(wiped).isUnderRepair());

        leader.start();
        awaitRepaired(wiped);
    }

    @Test
    void aWipedMajorityBootstrapsNoSecondCluster() {
        start(ClusterDriver.simulated(5).brokers(3));
        createTopic();
        SimulatedNode survivor = cluster.node(1).kill();
        List.of(2, 3).forEach(id -> cluster.node(id).loseDisk().start());
        assertNoElection();
        survivor.start();
        assertNoElection();

        recoverFrom(survivor);
    }

    @Test
    void theOnlyVoterBootstrapsNoSecondClusterBesideItsBrokers() {
        start(ClusterDriver.simulated(6).controllers(1).brokers(1));
        createTopic();
        SimulatedNode wiped = cluster.node(1).loseDisk().start();
        assertNoElection();
        wiped.kill().start();
        assertNoElection();
        assertTrue(cluster.node(2).isRunning());

        recoverFrom(cluster.node(2));
    }

    @Test
    void votersFoundNoSecondClusterBesideTheirPartitions() {
        start(ClusterDriver.simulated(9).brokers(3).config("log.dirs", "/data")
                .config("metadata.log.dir", "/metadata"));
        createTopic();
        cluster.nodes().forEach(SimulatedNode::stop);
        List<Runnable> backups = cluster.nodes().stream().map(node -> node.disk().backUp("/metadata")).toList();
        var last = cluster.lastElection();
        for (SimulatedNode node : cluster.nodes()) {
            node.disk().loseDirectory("/metadata");
            node.disk().provide("/metadata");
            node.start();
        }
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        assertEquals(last, cluster.lastElection());

        // A majority gets its metadata back, and the third voter fetches it.
        for (int id = 1; id <= 2; id++) {
            cluster.node(id).stop();
            backups.get(id - 1).run();
            cluster.node(id).start();
        }
        cluster.awaitServing();
        awaitKnownToAllBrokers(cluster, TOPIC);
    }

    @Test
    void votersFoundNoSecondClusterIfOnlyTheLastToStartHasPartitions() {
        start(ClusterDriver.simulated(10).brokers(3).config("log.dirs", "/data")
                .config("metadata.log.dir", "/metadata"));
        createTopic();
        cluster.nodes().forEach(SimulatedNode::stop);
        List<Runnable> backups = cluster.nodes().stream().map(node -> node.disk().backUp("/metadata")).toList();
        var last = cluster.lastElection();
        for (SimulatedNode node : cluster.nodes()) {
            for (String lost : node.id() == 3 ? List.of("/metadata") : List.of("/metadata", "/data")) {
                node.disk().loseDirectory(lost);
                node.disk().provide(lost);
            }
        }
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        // The last voter responds to each of the others while its own survey waits for the paused one.
        for (int id = 1; id <= 2; id++) {
            cluster.node(id).pause();
            cluster.node(3).start();
            cluster.runFor(Duration.ofSeconds(5));
            cluster.node(3).kill();
            cluster.node(id).resume();
        }
        cluster.runFor(MANY_ELECTION_TIMEOUTS);
        assertEquals(last, cluster.lastElection());

        cluster.node(1).kill();
        cluster.node(2).kill();
        backups.forEach(Runnable::run);
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
        awaitKnownToAllBrokers(cluster, TOPIC);
    }

    private void recoverFrom(SimulatedNode survivor) {
        cluster.nodes().forEach(SimulatedNode::kill);
        for (SimulatedNode voter : cluster.controllers()) {
            files(survivor).copyTo(cluster.world(), voter.machine(), "/copy");
        }
        for (SimulatedNode voter : cluster.controllers()) {
            assertNull(voter.run(new RecoverProgram(voter.nodeConfig(), CodecInstances.pureJava(),
                    new RecoverOptions(List.of("/copy"), null, true), line -> {})).exitReason());
        }
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
        awaitKnownToAllBrokers(cluster, TOPIC);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void powerCutsDoNotHinderTheFirstStartOrAReplacement(long seed) {
        build(ClusterDriver.simulated(seed).controllers(3).brokers(1).randomConditions());
        Random random = new Random(seed);
        cluster.nodes().forEach(SimulatedNode::start);
        for (int cuts = 0; cuts < 8; cuts++) {
            cutPowerSoon(cluster.node(1 + random.nextInt(3)), random);
        }
        cluster.controllers().forEach(this::awaitRepaired);
        cluster.awaitServing();
        createTopic();

        for (SimulatedNode voter : cluster.controllers()) {
            cutPowerSoon(voter.loseDisk().start(), random);
            awaitRepaired(voter);
        }
        assertTrue(knowsTopic(cluster.node(4), TOPIC));
    }

    private void cutPowerSoon(SimulatedNode node, Random random) {
        cluster.runFor(Duration.ofMillis(random.nextInt(1 << random.nextInt(13))));
        node.powerCut().start();
    }

    @Test
    void aWipedFirstControllerWithDynamicVotersIsRejected() {
        cluster = ClusterDriver.simulated(7).controllers(1).brokers(1).dynamicVoters().start();
        cluster.config(CLUSTER_ID, cluster.clusterId());

        SimulatedNode wiped = cluster.node(1).loseDisk().allowExit().start().awaitExit().retire();

        assertTrue(wiped.exitReason().contains("is not formatted"), wiped.exitReason());
    }

    @Test
    void aDirectoryOfAnotherClusterIsRejected() {
        start(ClusterDriver.simulated(8));
        SimulatedNode node = cluster.node(1).stop();

        node.config(CLUSTER_ID, "another").allowExit().start().awaitExit();

        assertTrue(node.exitReason().contains("but this node belongs to cluster another"), node.exitReason());
        node.config(CLUSTER_ID, null);
    }
}
