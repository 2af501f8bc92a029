package dev.seedlog.sim.driver;

import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Describes a topic to create: {@code TopicSpec.named("orders").partitions(6).minInsyncReplicas(2)}. It is immutable;
 * each method returns a changed copy.
 */
public final class TopicSpec {

    private static final int UNSET = -1;

    private final String name;
    private final int partitions;
    private final int replicationFactor;
    private final IntList replicas;
    private final Map<String, String> configs;

    private TopicSpec(
            String name, int partitions, int replicationFactor, IntList replicas, Map<String, String> configs) {
        this.name = name;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
        this.replicas = replicas;
        this.configs = configs;
    }

    /** A topic with one partition and three replicas, or one on each broker if the cluster has fewer. */
    public static TopicSpec named(String name) {
        return new TopicSpec(name, 1, UNSET, IntList.of(), Map.of());
    }

    /** Sets the number of partitions. */
    public TopicSpec partitions(int count) {
        return new TopicSpec(name, count, replicationFactor, replicas, configs);
    }

    /** Sets the number of replicas of each partition. The controller chooses their brokers. */
    public TopicSpec replicationFactor(int count) {
        return new TopicSpec(name, partitions, count, IntList.of(), configs);
    }

    /** Places every partition on the brokers with these ids. The first one leads. */
    public TopicSpec replicas(int... brokerIds) {
        return new TopicSpec(name, partitions, UNSET, IntList.of(brokerIds), configs);
    }

    /** Sets {@code min.insync.replicas}. */
    public TopicSpec minInsyncReplicas(int count) {
        return config("min.insync.replicas", String.valueOf(count));
    }

    /** Sets a configuration of the topic, such as {@code cleanup.policy}. */
    public TopicSpec config(String key, String value) {
        return configs(Map.of(key, value));
    }

    /** Sets several configurations of the topic. */
    public TopicSpec configs(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(configs);
        all.putAll(more);
        return new TopicSpec(name, partitions, replicationFactor, replicas, all);
    }

    /** The topic's name. */
    public String name() {
        return name;
    }

    /** The number of partitions. */
    public int partitionCount() {
        return partitions;
    }

    /** Describes the topic for a CreateTopics request. */
    public CreatableTopic toRequest(int defaultReplicationFactor) {
        CreatableTopic.Builder topic = CreatableTopic.builder()
                .name(name)
                .configs(configs.entrySet().stream()
                        .map(config -> CreatableTopicConfig.builder()
                                .name(config.getKey())
                                .value(config.getValue())
                                .build())
                        .toList());
        if (replicas.isEmpty()) {
            int factor = replicationFactor == UNSET ? defaultReplicationFactor : replicationFactor;
            return topic.numPartitions(partitions).replicationFactor((short) factor).build();
        }
        List<CreatableReplicaAssignment> assignments = IntStream.range(0, partitions)
                .mapToObj(index -> CreatableReplicaAssignment.builder()
                        .partitionIndex(index)
                        .brokerIds(replicas)
                        .build())
                .toList();
        return topic.numPartitions(UNSET).replicationFactor((short) UNSET).assignments(assignments).build();
    }
}
