package dev.seedlog.sim.draw;

import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.node.Topology;
import java.util.Map;
import java.util.TreeMap;

/**
 * Configurations in which brokers differ from controllers, if no node has both roles. {@code TopicDefaults} detects
 * topics with the values of the wrong role.
 *
 * @param partitions {@code num.partitions} of brokers
 * @param replicas {@code default.replication.factor} of brokers
 */
public record RoleSettings(int partitions, int replicas) {

    private static final int MAX_PARTITIONS = 4;
    private static final String OF_CONTROLLERS = "7";

    /**
     * Draws the values.
     *
     * @param replicas the value of controllers
     */
    static RoleSettings draw(RandomSource random, int brokers, int replicas) {
        int partitions = 2 + random.nextInt(MAX_PARTITIONS - 1);
        if (replicas < brokers) {
            return new RoleSettings(partitions, replicas + 1);
        }
        // A topic with one replica would be lost with its disk.
        return new RoleSettings(partitions, replicas > 2 ? replicas - 1 : replicas);
    }

    /** The configurations of a node. */
    Map<String, String> of(Topology.Member member) {
        Map<String, String> settings = new TreeMap<>();
        if (member.is(ProcessRole.BROKER)) {
            settings.put("num.partitions", String.valueOf(partitions));
            settings.put("default.replication.factor", String.valueOf(replicas));
            settings.put("delete.topic.enable", "false");
        } else {
            settings.put("num.partitions", OF_CONTROLLERS);
            settings.put("offsets.topic.num.partitions", OF_CONTROLLERS);
            settings.put("auto.create.topics.enable", "false");
        }
        return settings;
    }
}
