package dev.seedlog.sim.plan;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.node.Topology;
import java.util.Map;

/**
 * Gives brokers and controllers different topic defaults in clusters without combined nodes. This lets
 * {@code TopicDefaults} detect a topic that was created with the wrong role's defaults.
 *
 * @param partitions the partition count of an auto-created topic
 * @param replicas the replication factor of an auto-created topic
 * @param areOfBrokers whether brokers configure these two values; otherwise the controllers' values apply
 */
public record RoleSettings(int partitions, int replicas, boolean areOfBrokers) {

    private static final int MAX_PARTITIONS = 4;
    private static final int OF_CONTROLLERS_ONE_IN = 3;
    private static final String PARTITIONS = "num.partitions";
    private static final String REPLICAS = "default.replication.factor";
    private static final String OF_CONTROLLERS = "7";

    /**
     * Generates random settings.
     *
     * @param replicas the controllers' default replication factor
     */
    static RoleSettings generate(RandomSource random, int brokers, int replicas) {
        int partitions = 2 + random.nextInt(MAX_PARTITIONS - 1);
        if (random.nextInt(OF_CONTROLLERS_ONE_IN) == 0) {
            return new RoleSettings(partitions, replicas, false);
        }
        if (replicas < brokers) {
            return new RoleSettings(partitions, replicas + 1, true);
        }
        // A topic with one replica would be lost with its disk.
        return new RoleSettings(partitions, replicas > 2 ? replicas - 1 : replicas, true);
    }

    /** Changes the configurations of a node. */
    void applyTo(Topology.Member member, Map<String, String> settings) {
        if (!member.is(ProcessRole.BROKER)) {
            settings.put(PARTITIONS, areOfBrokers ? OF_CONTROLLERS : String.valueOf(partitions));
            settings.put("offsets.topic.num.partitions", OF_CONTROLLERS);
            settings.put("auto.create.topics.enable", "false");
            return;
        }
        settings.put("delete.topic.enable", "false");
        if (areOfBrokers) {
            settings.put(PARTITIONS, String.valueOf(partitions));
            settings.put(REPLICAS, String.valueOf(replicas));
        } else {
            settings.remove(REPLICAS);
        }
    }
}
