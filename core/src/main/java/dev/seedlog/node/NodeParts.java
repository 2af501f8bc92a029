package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.LogLevels;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.node.shard.WorkerShards;
import dev.seedlog.node.startup.NodeDirectories;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.record.Codecs;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.server.admission.ConnectionRates;
import dev.seedlog.server.shard.ShardMailbox;

/**
 * The components that the broker and controller roles share on a node's control loop.
 *
 * @param config the configuration of the node
 * @param env the shard's environment
 * @param codecs the compression codecs of the shard
 * @param directories the log directories of the node
 * @param listeners the addresses of the node
 * @param workers the other shards
 * @param logLevels the node's logger levels
 * @param scheduler runs all client requests on the control loop
 */
record NodeParts(NodeConfig config, ShardEnv env, Codecs codecs, NodeDirectories directories, NodeListeners listeners,
        WorkerShards workers, LogLevels logLevels, RequestScheduler scheduler) {

    /** Limits the client connections of all shards. */
    ConnectionRates admission() {
        return workers.admission();
    }

    /** Sends messages to other shards. */
    ShardMailbox mailbox() {
        return workers.mailbox();
    }
}
