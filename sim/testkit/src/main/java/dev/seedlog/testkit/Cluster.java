package dev.seedlog.testkit;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A Kafka-compatible cluster that a test controls, on real sockets or in the simulator.
 *
 * <p>Each broker is also a KRaft controller. So leaders are elected, and topics are created, only while a majority of
 * the brokers run and reach each other. A method that waits throws an {@link AssertionError} after a minute.
 */
public interface Cluster {

    /** The value for a client's {@code bootstrap.servers}. It stays the same when brokers restart. */
    String bootstrapServers();

    /** All brokers in the order of their ids, whether they run or not. */
    List<Broker> brokers();

    /**
     * The broker with this {@code node.id}. Ids begin at 1.
     *
     * @throws IllegalArgumentException if there is none
     */
    Broker broker(int id);

    /**
     * The leader of a partition. If the leader was killed or paused, this waits for the next one. An isolated broker
     * remains the leader until its session expires.
     *
     * @throws IllegalArgumentException if the partition does not exist
     */
    Broker leaderOf(String topic, int partition);

    /** Waits until a running broker coordinates a consumer group, and returns it. The group does not have to exist. */
    Broker coordinatorOf(String group);

    /**
     * Creates a topic, and waits until all its partitions have leaders. It has three replicas, or one on each broker
     * if there are fewer.
     */
    void createTopic(String name, int partitions);

    /**
     * Creates a topic as {@link #createTopic(String, int)} does, with settings such as {@code cleanup.policy}.
     *
     * @throws IllegalArgumentException if topics have no setting of such a name
     */
    void createTopic(String name, int partitions, Map<String, String> configs);

    /**
     * Partitions the network between two sets of brokers, in both directions, until {@link #heal}. Clients still reach
     * all brokers.
     *
     * @throws IllegalArgumentException if a side is empty, or a broker is on both sides or of another cluster
     */
    void partition(Collection<Broker> side, Collection<Broker> otherSide);

    /** Ends all network partitions. */
    void heal();
}
