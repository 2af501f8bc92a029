package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A cluster of brokers and controllers for one test.
 *
 * <pre>{@code
 * try (var cluster = ClusterDriver.simulated(7).brokers(3).topic("orders", 6, 3).start()) {
 *     var leader = cluster.leaderOf("orders", 0).kill();
 *     cluster.awaitUntil(() -> !cluster.isrOf("orders", 0).contains(leader.id()));
 * }
 * }</pre>
 *
 * <p>Apache Kafka clients need a {@linkplain #real real} cluster. On a simulated cluster, a
 * {@link dev.seedlog.sim.scenario.Scenario} produces and consumes records.
 *
 * <p>Tests do not need to sleep. Blocking methods let the cluster run, and time out with a {@link ClusterFailure} after
 * a minute. They also fail if a node exits unless the test has {@linkplain ClusterNode#allowExit allowed} the exit.
 *
 * <p>One thread at a time may use a cluster. Different clusters are independent.
 */
public interface ClusterDriver extends AutoCloseable {

    /**
     * Returns a builder for a simulated cluster. Time, network and disks are virtual, and all nodes run on the test
     * thread.
     *
     * @param seed determines every delay and random choice, so the same seed always produces the same run
     */
    static SimulatedCluster.Builder simulated(long seed) {
        return new SimulatedCluster.Builder(seed);
    }

    /**
     * Returns a builder for a cluster that runs in this JVM on real sockets and temporary files, and works with any
     * Kafka client. The cluster runs in real time, and no oracle checks it.
     */
    static RealCluster.Builder real() {
        return new RealCluster.Builder();
    }

    /**
     * Returns a builder for a cluster of operating system processes, which run Seedlog or Apache Kafka.
     *
     * @param directory a directory for the nodes' configuration, data and logs, which are kept after {@link #close}
     * @param implementation what the nodes run initially
     */
    static ProcessCluster.Builder processes(Path directory, NodeImplementation implementation) {
        return new ProcessCluster.Builder(directory, implementation);
    }

    /** The value for a client's {@code bootstrap.servers}: the addresses of all brokers, separated by commas. */
    String bootstrapServers();

    /** Opens a connection to a listener without TLS, on which the test sends requests or bytes of its own. */
    WireClient connect(HostPort address);

    /** All nodes, whether they run or not. */
    List<? extends ClusterNode> nodes();

    /** The nodes with the broker role. */
    List<? extends ClusterNode> brokers();

    /** The nodes with the controller role. */
    List<? extends ClusterNode> controllers();

    /**
     * The node with this {@code node.id}. Ids start at 1.
     *
     * @throws IllegalArgumentException if there is none
     */
    ClusterNode node(int id);

    /** Waits until a partition has a leader that {@linkplain ClusterNode#isServing serves}, and returns it. */
    ClusterNode leaderOf(String topic, int partition);

    /** Waits for the {@linkplain #leaderOf leader} of a partition, and returns the other replicas in their order. */
    List<? extends ClusterNode> followersOf(String topic, int partition);

    /** The ids of a partition's in-sync replicas at this moment, sorted; empty if the partition does not exist. */
    List<Integer> isrOf(String topic, int partition);

    /** Waits until the committed ISR of a partition has exactly these brokers, in any order. */
    default void awaitIsr(String topic, int partition, List<Integer> brokerIds) {
        List<Integer> sorted = brokerIds.stream().sorted().toList();
        awaitUntil("the ISR of " + topic + "-" + partition + " is " + sorted,
                () -> isrOf(topic, partition).equals(sorted), () -> isrOf(topic, partition).toString());
    }

    /** Waits until this broker leads a partition and serves. */
    default void awaitLeader(String topic, int partition, int brokerId) {
        awaitUntil("node " + brokerId + " leads " + topic + "-" + partition,
                () -> leaderOf(topic, partition).id() == brokerId, () -> leaderOf(topic, partition) + " leads");
    }

    /** Waits until another broker than this one leads a partition and serves, and returns it. */
    default ClusterNode awaitLeaderOtherThan(String topic, int partition, int brokerId) {
        awaitUntil("a node other than " + brokerId + " leads " + topic + "-" + partition,
                () -> leaderOf(topic, partition).id() != brokerId);
        return leaderOf(topic, partition);
    }

    /** Waits until a broker coordinates a consumer group, and returns it. The group does not have to exist. */
    ClusterNode coordinatorOf(String group);

    /** Waits until a running controller leads the metadata quorum, and returns it. */
    ClusterNode activeController();

    /** The newest metadata that the controllers have committed. A broker may not have applied it yet. */
    MetadataImage metadata();

    /**
     * Returns a partition's topic, without waiting.
     *
     * @throws IllegalArgumentException if the partition does not exist
     */
    default TopicImage requirePartition(String topic, int partition) {
        TopicImage image = metadata().topics().topic(topic);
        if (image == null) {
            throw new IllegalArgumentException("there is no topic '" + topic + "': create it first");
        }
        if (partition < 0 || partition >= image.partitionCount()) {
            throw new IllegalArgumentException("topic '" + topic + "' has no partition " + partition
                    + ": its partitions are 0 to " + (image.partitionCount() - 1));
        }
        return image;
    }

    /** Whether enough controllers are running to elect a leader. A broker cannot finish starting otherwise. */
    default boolean isMajorityRunning() {
        return controllers().stream().filter(ClusterNode::isRunning).count() > controllers().size() / 2;
    }

    /**
     * Creates a topic, and waits until the leaders of all its partitions serve them.
     *
     * @return the topic's id
     * @throws ClusterFailure if the cluster rejects the topic
     */
    Uuid createTopic(TopicSpec topic);

    /** Creates a topic with the default configuration, as {@link #createTopic(TopicSpec)} does. */
    default Uuid createTopic(String name, int partitions, int replicationFactor) {
        return createTopic(TopicSpec.named(name).partitions(partitions).replicationFactor(replicationFactor));
    }

    /**
     * Partitions the network between two sets of nodes, in both directions, until {@link #heal}. Requests across it
     * get no response. Clients still reach all nodes.
     */
    void partition(Collection<? extends ClusterNode> side, Collection<? extends ClusterNode> otherSide);

    /** Ends all network partitions. */
    void heal();

    /** Lets time pass, to show that something does not happen. To wait for something, use {@link #awaitUntil}. */
    void runFor(Duration duration);

    /** Waits until a condition holds. The condition is polled, and may itself use the cluster. */
    default void awaitUntil(BooleanSupplier condition) {
        awaitUntil("the test's condition holds", condition);
    }

    /**
     * Waits until a condition holds.
     *
     * @param expected the condition in words, for the failure message
     */
    default void awaitUntil(String expected, BooleanSupplier condition) {
        awaitUntil(expected, condition, () -> "it did not happen");
    }

    /**
     * Waits until a condition holds.
     *
     * @param expected the condition in words, for the failure message
     * @param actual describes the state after the timeout, for the failure message
     */
    void awaitUntil(String expected, BooleanSupplier condition, Supplier<String> actual);

    /** Waits until every node that runs also {@linkplain ClusterNode#isServing serves}. */
    void awaitServing();

    /**
     * Ends all nodes and frees their resources. A simulated cluster is {@linkplain SimulatedCluster#close checked}
     * first, and its nodes can still be inspected afterwards. A second call does nothing.
     */
    @Override
    void close();
}
