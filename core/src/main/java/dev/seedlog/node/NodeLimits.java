package dev.seedlog.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;

/**
 * The limits for what a node keeps. Each has a setting, whose default follows the memory and the file descriptors of
 * the process.
 *
 * @param node the configuration
 * @param memoryBytes the memory of the process
 * @param descriptors the number of files and sockets that the process may have open
 */
record NodeLimits(NodeConfig node, long memoryBytes, long descriptors) {
    /** A controller has two images, and needs about three times the size of one to write a snapshot. */
    private static final int METADATA_PART = 16;
    private static final int PRODUCERS_PART = 16;
    private static final int QUOTAS_PART = 32;
    /** Requests, deferred requests and the cleaner each have a block. */
    private static final int CODEC_BLOCK_PART = 16;
    private static final int REPLICAS_PART = 4;
    /** The heap that a replica with one segment takes on its broker. */
    private static final int REPLICA_BYTES = 8 * 1024;
    /** All replicas may be written in one turn. Each has its active segment open then, and a file that it flushes. */
    private static final int DESCRIPTORS_PER_REPLICA = 2;
    private static final int REPLICA_DESCRIPTORS_PART = 3;
    /** The descriptors for the JVM, selectors, listeners, checkpoints, and connections to other nodes. */
    private static final int RESERVED_DESCRIPTORS_PART = 16;
    private static final int MIN_RESERVED_DESCRIPTORS = 64;
    private static final int MIN_CONNECTIONS_PART = 8;
    private static final int CONTROLLER_CONNECTIONS_PART = 8;

    static NodeLimits of(ShardEnv env, NodeConfig node) {
        // seedlog.max.open.files can only lower the limit of the process.
        return new NodeLimits(node, env.shards().memoryBytes(),
                Math.min(env.disk().maxOpenFiles(), node.config().getInt(BrokerConfigKeys.SEEDLOG_MAX_OPEN_FILES)));
    }

    long metadataBytes() {
        return get(BrokerConfigKeys.SEEDLOG_METADATA_MAX_BYTES, memoryBytes / METADATA_PART);
    }

    /** The limit for the state of a coordinator, whose service chooses its default part of the memory. */
    long coordinatorBytes(ConfigKey key, int part) {
        return get(key, memoryBytes / part);
    }

    long producerBytes() {
        return get(BrokerConfigKeys.SEEDLOG_PRODUCER_STATE_MAX_BYTES, memoryBytes / PRODUCERS_PART);
    }

    /** The memory for the usage of client quotas on a shard. */
    long quotaBytes(int shards) {
        return memoryBytes / QUOTAS_PART / shards;
    }

    /** The codecs of a shard. */
    static Codecs codecs(ShardEnv env, CodecInstances instances) {
        return new Codecs(instances, (int) Math.min(Integer.MAX_VALUE,
                env.shards().memoryBytes() / CODEC_BLOCK_PART / env.shards().count()));
    }

    /** The number of replicas on a broker. A controller assumes that no broker is smaller than itself. */
    long replicas() {
        return get(BrokerConfigKeys.SEEDLOG_BROKER_MAX_REPLICAS,
                Math.min(memoryBytes / REPLICAS_PART / REPLICA_BYTES, descriptors / REPLICA_DESCRIPTORS_PART));
    }

    /** The number of log files of a shard in a directory above which unused ones are closed. */
    int openLogFiles(int shards) {
        return (int) Math.max(1, openLogFiles() / (shards * node.logDirs().size()));
    }

    private long openLogFiles() {
        // seedlog.log.open.files must leave descriptors for connections.
        return Math.min(node.config().getInt(BrokerConfigKeys.SEEDLOG_LOG_OPEN_FILES),
                descriptors / REPLICA_DESCRIPTORS_PART);
    }

    /** The number of connections that the listeners of a role may accept. */
    int connections(ProcessRole role) {
        long ofController = node.has(ProcessRole.CONTROLLER) ? connections() / CONTROLLER_CONNECTIONS_PART : 0;
        if (role == ProcessRole.BROKER) {
            return (int) (connections() - ofController);
        }
        return (int) (node.has(ProcessRole.BROKER) ? ofController : connections());
    }

    /** The descriptors that are left beside the logs. */
    private long connections() {
        long ofLogs = !node.has(ProcessRole.BROKER) ? 0
                : DESCRIPTORS_PER_REPLICA * Math.max(Math.min(replicas(), descriptors), openLogFiles());
        long reserved = Math.max(MIN_RESERVED_DESCRIPTORS, descriptors / RESERVED_DESCRIPTORS_PART);
        return Math.max(descriptors - ofLogs - reserved, descriptors / MIN_CONNECTIONS_PART);
    }

    private long get(ConfigKey key, long derived) {
        return node.config().isSet(key) ? node.config().getLong(key) : derived;
    }
}
