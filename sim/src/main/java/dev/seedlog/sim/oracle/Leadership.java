package dev.seedlog.sim.oracle;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.sim.cluster.ServerNode;

/**
 * A process that leads a log in one epoch.
 *
 * @param incarnation the number of the process on its machine
 * @param epoch the epoch of the quorum, or the partition epoch
 */
record Leadership(ServerNode server, int incarnation, TopicPartition partition, int epoch) {

    /** The setting of the node, as a number. */
    long setting(ConfigKey key) {
        return Long.parseLong(server.setting(key.name(), String.valueOf(key.defaultValue())).trim());
    }
}
