package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterNode;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.rule.RuleSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Cluster} on top of a real or simulated {@link ClusterDriver}. Arguments are validated first, so
 * that a mistake fails immediately instead of causing a timeout.
 */
abstract class DrivenCluster implements Cluster {

    private final ClusterDriver driver;
    private final DriverAccess access;
    private final RuleSet rules;

    DrivenCluster(ClusterDriver driver, DriverAccess access, RuleSet rules) {
        this.driver = driver;
        this.access = access;
        this.rules = rules;
    }

    /** Waits until {@code obstacle} returns null. A non-null result describes the unmet condition. */
    abstract void await(Supplier<@Nullable String> obstacle);

    RuleSet rules() {
        return rules;
    }

    @Override
    public ActiveRule inject(FaultRule rule) {
        return new ActiveRule(rules.add(rule.definition()), this);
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
        driver.requirePartition(topic, partition);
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
        TopicSpec topic = ClusterSpec.topic(name, partitions, configs);
        access.run(() -> driver.createTopic(topic));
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
