package dev.seedlog.testkit;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A Kafka-compatible cluster controlled by a test, running either on real sockets or in the simulator.
 *
 * <p>Every broker is also a KRaft controller. Leader election and topic creation therefore work only while a majority
 * of the brokers are running and can reach each other. Methods that wait time out after one minute with an
 * {@link AssertionError}.
 */
public interface Cluster {

    /** The value for a client's {@code bootstrap.servers}. It stays the same when brokers restart. */
    String bootstrapServers();

    /** Returns all brokers in id order, including brokers that are not running. */
    List<Broker> brokers();

    /**
     * Returns the broker with the given {@code node.id}. Ids start at 1.
     *
     * @throws IllegalArgumentException if there is no such broker
     */
    Broker broker(int id);

    /**
     * Returns a partition's leader. If the leader was killed or paused, waits for a new leader to be elected. An
     * isolated broker remains the leader until its broker session expires.
     *
     * @throws IllegalArgumentException if the partition does not exist
     */
    Broker leaderOf(String topic, int partition);

    /** Returns a group's coordinator, waiting until a running broker has that role. The group need not exist. */
    Broker coordinatorOf(String group);

    /**
     * Creates a topic, and waits until all its partitions have leaders. The replication factor is three, or the number
     * of brokers if the cluster is smaller.
     */
    void createTopic(String name, int partitions);

    /**
     * Like {@link #createTopic(String, int)}, with topic settings such as {@code cleanup.policy}.
     *
     * @throws IllegalArgumentException if a key is not a known topic setting
     */
    void createTopic(String name, int partitions, Map<String, String> configs);

    /**
     * Partitions the network between two sets of brokers, in both directions, until {@link #heal} is called. Clients
     * can still reach all brokers.
     *
     * @throws IllegalArgumentException if a side is empty, or a broker is on both sides or belongs to another cluster
     */
    void partition(Collection<Broker> side, Collection<Broker> otherSide);

    /** Ends all network partitions. */
    void heal();

    /**
     * Applies a fault rule to the application's requests from now on. The test fails at its end if the rule has never
     * fired, unless the rule is {@linkplain FaultRule#optional optional}.
     *
     * @throws IllegalArgumentException if the rule has no action, or an unknown API or error name
     */
    ActiveRule inject(FaultRule rule);
}
