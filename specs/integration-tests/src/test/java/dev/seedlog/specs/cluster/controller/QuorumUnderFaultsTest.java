package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.receiveCreation;
import static dev.seedlog.specs.cluster.TopicRequests.sendCreation;
import static dev.seedlog.specs.cluster.TopicRequests.tryCreateTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.specs.cluster.VoterAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clusters with several roles and random faults, while topics are created through any broker. No acknowledged topic is
 * lost, and all nodes serve in the end. Each epoch has one leader, and committed metadata is the same on all nodes.
 */
@Tag("slow")
class QuorumUnderFaultsTest {

    private static final int SEEDS = Integer.getInteger("seedlog.test.quorum.seeds", 4);
    private static final long FIRST = Long.getLong("seedlog.test.quorum.first", 0);
    private static final int ROUNDS = 30;
    private static final int CALM_SECONDS = 30;
    private static final int TOPIC_EXISTS = 36;
    private static final int NO_SUCH_REPLICATION = 38;

    private static final List<List<String>> ROLES = List.of(
            List.of("broker,controller", "broker,controller", "broker,controller"),
            List.of("controller", "controller", "controller", "broker", "broker"),
            List.of("controller", "broker", "broker"),
            List.of("broker,controller", "controller", "controller", "broker"),
            List.of("controller", "controller", "controller", "controller", "controller", "broker"),
            List.of("controller", "controller", "controller", "controller", "broker", "broker"));
    /** The last roles. These clusters begin with one voter, and others are added and removed. */
    private static final int CHANGING = 5;

    private int changes;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, CHANGING})
    void acknowledgedMetadataSurvivesAndAllNodesServe(int roles) {
        int acknowledged = 0;
        for (long seed = FIRST; seed < FIRST + (roles == CHANGING ? 3 * SEEDS : SEEDS); seed++) {
            SimulatedCluster.Builder builder =
                    ClusterDriver.simulated(seed).options(SimOptions.generated(new SeededRandom(seed)))
                            .roles(ROLES.get(roles).toArray(String[]::new));
            try (SimulatedCluster cluster = (roles == CHANGING ? builder.dynamicVoters() : builder).build()) {
                acknowledged += new Run(cluster, roles == CHANGING).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("in seed " + seed + " of " + ROLES.get(roles), e);
            }
        }
        assertTrue(roles != CHANGING || changes > SEEDS, "changes of the voters are " + changes);
        assertTrue(acknowledged >= SEEDS * ROUNDS / 4, "acknowledged are " + acknowledged);
    }

    /** The run of one seed. */
    private final class Run {
        @AutoClose
        private final SimulatedCluster cluster;
        private final RandomSource random;
        private final VoterAdmin voters;
        private final TreeMap<Integer, Uuid> directories = new TreeMap<>();
        /** The connections on which topics were requested, by topic. */
        private final TreeMap<String, WireClient> creations = new TreeMap<>();
        private final List<WireClient> additions = new ArrayList<>();
        private final List<WireClient> removals = new ArrayList<>();

        private Run(SimulatedCluster cluster, boolean changing) {
            this.cluster = cluster;
            this.voters = changing ? new VoterAdmin(cluster) : null;
            this.random = cluster.world().random("faults");
            if (random.nextInt(2) == 0) {
                cluster.config("metadata.log.max.record.bytes.between.snapshots", "2000")
                        .config("metadata.max.retention.bytes", "10000");
            }
        }

        /** Returns the number of acknowledged topics. */
        int run() {
            cluster.start();
            if (voters != null) {
                findDirectories();
            }
            for (int round = 0; round < ROUNDS; round++) {
                trouble();
                createSome(round);
                if (voters != null && random.nextInt(2) == 0) {
                    changeVoters();
                }
                cluster.runFor(Duration.ofNanos(1 + random.nextInt(1_500_000_000)));
            }
            calm();
            List<String> acknowledged =
                    creations.keySet().stream().filter(topic -> isCreated(creations.get(topic))).toList();
            for (String topic : acknowledged) {
                awaitKnownToAllBrokers(cluster, topic);
            }
            createTheLast();
            awaitKnownToAllBrokers(cluster, "the-last");
            changes += (int) additions.stream()
                    .filter(client -> client.hasResponse() && VoterAdmin.receiveAddition(client) == 0).count();
            changes += (int) removals.stream()
                    .filter(client -> client.hasResponse() && VoterAdmin.receiveRemoval(client) == 0).count();
            return acknowledged.size();
        }

        /** A forwarded request that was retried finds the topic that it has created itself. */
        private boolean isCreated(WireClient client) {
            return client.hasResponse() && Set.of(0, TOPIC_EXISTS).contains((int) receiveCreation(client).errorCode());
        }

        /** Injects no more faults. A kill that waits for a turn with a write may still happen. */
        private void calm() {
            cluster.heal();
            cluster.world().faults().setActive(false);
            for (int i = 0; i < CALM_SECONDS; i++) {
                for (SimulatedNode node : cluster.nodes()) {
                    if (node.machine().paused()) {
                        node.resume();
                    }
                    restart(node);
                }
                cluster.runFor(Duration.ofSeconds(1));
            }
            cluster.awaitServing();
        }

        /** A broker that was fenced gets replicas again after its next heartbeat. */
        private void createTheLast() {
            SimulatedNode broker = cluster.nodes().stream().filter(SimulatedNode::isBroker).findFirst()
                    .orElseThrow();
            int error = tryCreateTopic(broker, "the-last");
            for (int tries = 0; tries < CALM_SECONDS && error == NO_SUCH_REPLICATION; tries++) {
                cluster.runFor(Duration.ofSeconds(1));
                error = tryCreateTopic(broker, "the-last");
            }
            assertEquals(0, error);
        }

        private void findDirectories() {
            cluster.runFor(Duration.ofSeconds(1));
            HostPort broker = cluster.nodes().getLast().address();
            for (SimulatedNode node : cluster.nodes()) {
                if (node.isController()) {
                    directories.put(node.id(), voters.directory(broker, node.id()));
                }
            }
        }

        /** The change may be rejected, succeed, or succeed without a response. The cluster must serve in each case. */
        private void changeVoters() {
            SimulatedNode node = cluster.node(1 + random.nextInt(directories.size()));
            SimulatedNode broker = cluster.nodes().get(cluster.nodes().size() - 1 - random.nextInt(2));
            if (!broker.isRunning()) {
                return;
            }
            if (random.nextInt(3) > 0) {
                additions.add(voters.sendAddition(broker.address(), node, directories.get(node.id())));
            } else {
                removals.add(voters.sendRemoval(broker.address(), node.id(), directories.get(node.id())));
            }
        }

        private void createSome(int round) {
            List<SimulatedNode> brokers = cluster.nodes().stream().filter(node -> node.isBroker()
                    && node.isRunning() && !node.machine().paused()).toList();
            if (!brokers.isEmpty()) {
                String topic = "topic-" + round;
                creations.put(topic, sendCreation(brokers.get(random.nextInt(brokers.size())), topic));
            }
        }

        private void trouble() {
            SimulatedNode victim = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
            SimNode machine = victim.machine();
            if (machine.paused()) {
                victim.resume();
                return;
            }
            if (!machine.running()) {
                restart(victim);
                return;
            }
            switch (random.nextInt(10)) {
                case 0 -> victim.kill();
                case 1 -> machine.killInWritingTurn();
                case 2 -> victim.powerCut();
                case 3 -> victim.powerCutInWritingTurn();
                case 4 -> victim.pause();
                case 5 -> victim.isolate();
                case 6 -> cluster.world().network().block(machine, other(victim));
                case 7 -> cluster.world().network().reset(machine, other(victim));
                case 8 -> victim.beginStop();
                default -> cluster.heal();
            }
        }

        private SimNode other(SimulatedNode than) {
            int other = random.nextInt(cluster.nodes().size() - 1);
            return cluster.nodes().get(other < than.id() - 1 ? other : other + 1).machine();
        }

        private void restart(SimulatedNode node) {
            if (!node.isRunning()) {

                node.start();
            }
        }
    }
}
