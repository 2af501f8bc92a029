package dev.seedlog.sim.scenario;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataBackup;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A scripted, step-by-step test on a {@link SimulatedCluster}. Client operations are recorded and checked:
 *
 * <pre>{@code
 * try (var t = Scenario.on(simulated(7).brokers(3)).topic("orders", partitions(1), replicas(3), minIsr(2))) {
 *     t.producer().acksAll().send(10).expectAcked(10);
 *     var old = t.leaderOf("orders-0").isolateFromBrokers();
 *     t.producerPinnedTo(old).acksAll().send(3).expectNoAck();
 *     t.producer().acksAll().send(5).expectAcked(5);
 *     t.expect(old.heal()).truncatedTo(10).caughtUp();
 *     t.consumer().expectReadsExactly(15);
 * }
 * }</pre>
 *
 * <p>Actions take no virtual time. An expectation runs the simulation until its condition holds, or fails after a
 * minute with a {@link dev.seedlog.sim.driver.ClusterFailure}.
 *
 * <p>{@link #close} closes the cluster, which ends all faults. A consumer then reads all of the scenario's topics, and
 * the clients' operation history is checked as in any other run.
 */
public final class Scenario implements AutoCloseable {

    private static final int DEFAULT_REPLICAS = 3;
    private static final long SETTLE_NANOS = 2 * ScenarioContext.SECOND;

    private final ScenarioContext context;
    private final ScenarioClients clients;

    private final ScenarioAdmin admin;
    private final ScenarioVoters voters;
    private final ScenarioOperator operator;
    private final ScenarioBalancer balancer;

    private Scenario(SimulatedCluster cluster) {
        this.context = new ScenarioContext(cluster);

        this.clients = new ScenarioClients(context);
        this.admin = new ScenarioAdmin(context, null);
        this.voters = new ScenarioVoters(context, admin);
        this.operator = new ScenarioOperator(context, admin);
        this.balancer = new ScenarioBalancer(context, admin);
        cluster.oracle().checkClients(clients, SETTLE_NANOS);
    }

    /** Starts a cluster, and waits until all its nodes serve. Closing the scenario closes the cluster. */
    public static Scenario on(SimulatedCluster.Builder cluster) {
        return on(cluster.start());
    }

    /** Creates a scenario on a running cluster. Closing the scenario closes the cluster. */
    public static Scenario on(SimulatedCluster cluster) {
        return new Scenario(cluster);
    }

    /** The cluster, for actions that have no verb here. */
    public SimulatedCluster cluster() {
        return context.cluster();
    }

    /** Creates a topic and waits for it. */
    public Scenario topic(String name, TopicOption... options) {
        beginTopic(name, options).expectCreated();
        return this;
    }

    /** Requests a topic without waiting. */
    public TopicCreation beginTopic(String name, TopicOption... options) {
        return new TopicCreation(context,
                TopicOption.plan(name, Math.min(cluster().brokers().size(), DEFAULT_REPLICAS), options));
    }

    /** Creates a producer. */
    public ScenarioProducer producer() {
        return clients.producer(null);
    }

    /**
     * Creates a producer that only connects to this node, even if another one is the leader. It is not idempotent,
     * sends each record once, and times out after ten seconds.
     */
    public ScenarioProducer producerPinnedTo(SimulatedNode node) {
        return clients.producer(node);
    }

    /** Creates a consumer. */
    public ScenarioConsumer consumer() {
        return new ScenarioConsumer(context, null);
    }

    /** Creates a consumer that only connects to this node. */
    public ScenarioConsumer consumerPinnedTo(SimulatedNode node) {
        return new ScenarioConsumer(context, node);
    }

    /** Commits an offset of a partition, such as {@code orders-0}, for a group without members. */
    public ScenarioCommit commit(String group, String partition, long offset) {
        return new ScenarioCommit(context, null, group, partition, offset);
    }

    /** The same with a client that only connects to this node. */
    public ScenarioCommit commitPinnedTo(SimulatedNode node, String group, String partition, long offset) {
        return new ScenarioCommit(context, node, group, partition, offset);
    }

    /** Fetches the committed offset of a partition with a client that only connects to this node. */
    public ScenarioOffsetFetch fetchOffsetPinnedTo(SimulatedNode node, String group, String partition) {
        return new ScenarioOffsetFetch(context, node, group, partition);
    }

    /**
     * The node with this id.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SimulatedNode node(int id) {
        return cluster().node(id);
    }

    /** All nodes, by id. */
    public List<SimulatedNode> nodes() {
        return cluster().nodes();
    }

    /** Starts an expectation about a node. */
    public NodeExpectations expect(SimulatedNode node) {
        return new NodeExpectations(context, node);
    }

    /** A node's copy of the metadata log. */
    public ScenarioMetadataLog metadataLogOf(SimulatedNode node) {
        return new ScenarioMetadataLog(context, node);
    }

    /**
     * Kills all nodes, removes all their metadata logs, and runs {@code seedlog recover} on each static voter. The
     * nodes stay stopped. The metadata after the backup is lost, but no record of a topic that it has may be.
     */
    public Scenario recoverQuorumFrom(MetadataBackup backup) {
        nodes().forEach(node -> metadataLogOf(node.kill()).lose());
        cluster().oracle().beforeQuorumRecovery(backup.endOffset());
        cluster().controllers()
                .forEach(node -> metadataLogOf(node).recoverFrom(backup));
        return this;
    }

    /** Reassigns partitions. */
    public ScenarioOperator operator() {
        return operator;
    }

    /** Balances the cluster, and removes brokers. */
    public ScenarioBalancer balancer() {
        return balancer;
    }

    /** The voters of the metadata quorum. */
    public ScenarioVoters voters() {
        return voters;
    }

    /** Upgrades the metadata version to that of a release. */
    public Scenario upgradeTo(String release) {
        short level = MetadataVersion.parse(release).level();
        ErrorCode error = admin.call(FeatureCalls.update(MetadataVersion.FEATURE, level,
                FeatureCalls.Change.UPGRADE)).error();
        if (error != ErrorCode.NONE) {
            throw cluster().failure("the cluster is upgraded to " + release, error.name());
        }
        cluster().note("the cluster is upgraded to " + release);
        return this;
    }

    /** Waits for a leader of a partition, such as {@code orders-0}, and returns it. */
    public SimulatedNode leaderOf(String partition) {
        return expectLeader(partition, "has a leader", PartitionImage::hasLeader);
    }

    /** Expects that another node than this one becomes the leader. */
    public SimulatedNode expectLeaderOtherThan(String partition, SimulatedNode node) {
        return expectLeader(partition, "has a leader other than " + node,
                image -> image.hasLeader() && image.leader() != node.id());
    }

    /** Expects that this node becomes the leader. */
    public SimulatedNode expectLeader(String partition, SimulatedNode node) {
        return expectLeader(partition, "has the leader " + node, image -> image.leader() == node.id());
    }

    private SimulatedNode expectLeader(String name, String what, Predicate<PartitionImage> condition) {
        TopicPartition partition = ScenarioContext.partition(name);
        cluster().awaitUntil(partition + " " + what, () -> context.image(partition) != null
                && condition.test(context.image(partition)), () -> context.text(partition));
        return node(context.requireImage(partition).leader());
    }

    /** Expects that a partition has no leader for this time. */
    public Scenario expectLeaderless(String name, long forMs) {
        TopicPartition partition = ScenarioContext.partition(name);
        cluster().awaitUntil(partition + " has no leader", () -> !context.requireImage(partition).hasLeader(),
                () -> context.text(partition));
        cluster().assertHolds(Duration.ofMillis(forMs), partition + " has no leader",
                () -> !context.requireImage(partition).hasLeader(),
                () -> context.text(partition));
        return this;
    }

    /** The other replicas of a partition, in their order. */
    public List<SimulatedNode> followersOf(String name) {
        SimulatedNode leader = leaderOf(name);
        List<SimulatedNode> followers = new ArrayList<>();
        for (int id : context.requireImage(ScenarioContext.partition(name)).replicas()) {
            if (id != leader.id()) {
                followers.add(node(id));
            }
        }
        return followers;
    }

    /** Expects that the ISR becomes exactly these nodes. */
    public Scenario expectIsr(String name, SimulatedNode... nodes) {
        TopicPartition partition = ScenarioContext.partition(name);
        List<Integer> wanted = Stream.of(nodes).map(SimulatedNode::id).sorted().toList();
        cluster().awaitUntil("the ISR of " + partition + " is " + wanted,
                () -> sorted(context.requireImage(partition).isr()).equals(wanted), () -> context.text(partition));
        return this;
    }

    /** Expects that the eligible leader replicas (KIP-966) become exactly these nodes. */
    public Scenario expectEligible(String name, SimulatedNode... nodes) {
        TopicPartition partition = ScenarioContext.partition(name);
        List<Integer> wanted = Stream.of(nodes).map(SimulatedNode::id).sorted().toList();
        cluster().awaitUntil("the ELR of " + partition + " is " + wanted,
                () -> sorted(context.requireImage(partition).elr()).equals(wanted), () -> context.text(partition));
        return this;
    }

    private static List<Integer> sorted(IntList ids) {
        List<Integer> sorted = new ArrayList<>(ids);
        sorted.sort(null);
        return sorted;
    }

    /** Waits for an active controller, and returns it. */
    public SimulatedNode controller() {
        cluster().awaitUntil("there is a controller", () -> cluster().lastElection().nodeId() >= 0,
                () -> "none was elected");
        return node(cluster().lastElection().nodeId());
    }

    /** Expects that another node than this one becomes the active controller. */
    public SimulatedNode expectControllerOtherThan(SimulatedNode node) {
        cluster().awaitUntil("a controller other than " + node, () -> cluster().lastElection().nodeId() != node.id(),
                () -> "node " + cluster().lastElection().nodeId());
        return controller();
    }

    /** Expects that this node is elected controller. */
    public Scenario expectController(SimulatedNode node) {
        int before = cluster().lastElection().epoch();
        cluster().awaitUntil(node + " is elected controller",
                () -> cluster().lastElection().epoch() > before && cluster().lastElection().nodeId() == node.id(),
                () -> "node " + cluster().lastElection().nodeId() + " in epoch " + cluster().lastElection().epoch());
        return this;
    }

    /** Expects an election of a controller, perhaps the same one, in a new epoch. */
    public SimulatedNode expectElection() {
        int before = cluster().lastElection().epoch();
        cluster().awaitUntil("a controller is elected in an epoch after " + before,
                () -> cluster().lastElection().epoch() > before, () -> "there was no election");
        return controller();
    }

    /** Expects no election of a controller for this time. */
    public Scenario expectNoElection(long forMs) {
        int before = cluster().lastElection().epoch();
        cluster().assertHolds(Duration.ofMillis(forMs), "no controller is elected",
                () -> cluster().lastElection().epoch() == before, () -> cluster().lastElection().nodeId() + " is");
        return this;
    }

    /** Runs the world. */
    public Scenario runFor(long millis) {
        cluster().runFor(Duration.ofMillis(millis));
        return this;
    }

    /** Ends the scenario: ends all faults, expects that the cluster recovers, and checks the clients' history. */
    @Override
    public void close() {
        try {
            clients.rest();
            cluster().close();
        } finally {
            context.close();
        }
    }

}
