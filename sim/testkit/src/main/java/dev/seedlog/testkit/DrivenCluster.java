package dev.seedlog.testkit;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterNode;
import dev.seedlog.sim.driver.TopicSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Implements {@link Cluster} on top of a real or simulated {@link ClusterDriver}. Arguments are validated first, so
 * that a mistake fails immediately instead of causing a timeout.
 */
abstract class DrivenCluster implements Cluster {

    private final ClusterDriver driver;
    private final DriverAccess access;

    DrivenCluster(ClusterDriver driver, DriverAccess access) {
        this.driver = driver;
        this.access = access;
    }

    @Override
    public String bootstrapServers() {
        return driver.bootstrapServers();
    }

    @Override
    public List<Broker> brokers() {
        return driver.brokers().stream().map(node -> new Broker(driver, access, node)).toList();
    }

    @Override
    public Broker broker(int id) {
        return brokers().stream()
                .filter(broker -> broker.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no broker " + id + ": the ids are "
                        + brokers().stream().map(Broker::id).toList()));
    }

    @Override
    public Broker leaderOf(String topic, int partition) {
        TopicImage image = driver.metadata().topics().topic(topic);
        if (image == null) {
            throw new IllegalArgumentException("there is no topic '" + topic + "': create it first");
        }
        if (partition < 0 || partition >= image.partitionCount()) {
            throw new IllegalArgumentException("topic '" + topic + "' has no partition " + partition
                    + ": its partitions are 0 to " + (image.partitionCount() - 1));
        }
        return broker(access.call(() -> driver.leaderOf(topic, partition)).id());
    }

    @Override
    public Broker coordinatorOf(String group) {
        return broker(access.call(() -> driver.coordinatorOf(group)).id());
    }

    @Override
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    @Override
    public void createTopic(String name, int partitions, Map<String, String> configs) {
        ClusterSpec.requirePartitions(partitions);
        for (String key : configs.keySet()) {
            if (ConfigDefinition.TOPIC.find(key).isEmpty()) {
                throw new IllegalArgumentException(
                        "topics have no setting '" + key + "'" + Spelling.hint(key, ConfigDefinition.TOPIC.names()));
            }
        }
        access.run(() -> driver.createTopic(TopicSpec.named(name).partitions(partitions).configs(configs)));
    }

    @Override
    public void partition(Collection<Broker> side, Collection<Broker> otherSide) {
        if (side.isEmpty() || otherSide.isEmpty() || !Collections.disjoint(side, otherSide)) {
            throw new IllegalArgumentException(
                    "a network partition needs different brokers on its two sides, not " + side + " and " + otherSide);
        }
        access.run(() -> driver.partition(nodesOf(side), nodesOf(otherSide)));
    }

    private List<ClusterNode> nodesOf(Collection<Broker> side) {
        for (Broker broker : side) {
            if (!brokers().contains(broker)) {
                throw new IllegalArgumentException(broker + " belongs to another cluster");
            }
        }
        return side.stream().map(Broker::node).toList();
    }

    @Override
    public void heal() {
        access.run(driver::heal);
    }
}
