package dev.seedlog.node;

import dev.seedlog.base.HeapShare;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.segment.DirectoryLimits;
import dev.seedlog.log.segment.DirectorySpace;
import dev.seedlog.log.segment.FileLimits;
import dev.seedlog.metric.MetricsPort;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.CodecMemory;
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
    /** Requests, deferred requests and the cleaner each have a block. */
    private static final int CODEC_BLOCKS = 3;
    /** The heap that a replica with one segment takes on its broker. */
    static final int REPLICA_BYTES = 8 * 1024;
    /** The active segments of so many replicas stay open, so that their writes cause no flushes. */
    private static final double REPLICAS_PER_DESCRIPTOR = 0.625;
    /** Connections get at least this part of the descriptors that are not reserved. */
    private static final int MIN_CONNECTIONS_PART = 5;
    /** The descriptors for the JVM, selectors, listeners, checkpoints, and connections to other nodes. */
    private static final int RESERVED_DESCRIPTORS_PART = 16;
    private static final int MIN_RESERVED_DESCRIPTORS = 64;
    private static final int CONTROLLER_CONNECTIONS_PART = 8;

    static NodeLimits of(ShardEnv env, NodeConfig node) {
        // seedlog.max.open.files can only lower the limit of the process.
        return new NodeLimits(node, env.shards().memoryBytes(),
                Math.min(env.disk().maxOpenFiles(), node.config().getInt(BrokerConfigKeys.SEEDLOG_MAX_OPEN_FILES)));
    }

    long metadataBytes() {
        return bytes(BrokerConfigKeys.SEEDLOG_METADATA_MAX_BYTES, HeapShare.METADATA);
    }

    /** The value of a setting, or a share of the memory if it is not set. */
    long bytes(ConfigKey key, HeapShare byDefault) {
        return get(key, byDefault.of(memoryBytes));
    }

    long producerBytes() {
        return bytes(BrokerConfigKeys.SEEDLOG_PRODUCER_STATE_MAX_BYTES, HeapShare.PRODUCERS);
    }

    /** The memory for the usage of client quotas on a shard. */
    long quotaBytes(int shards) {
        return HeapShare.QUOTAS.of(memoryBytes) / shards;
    }

    /** The codecs of a shard. */
    static Codecs codecs(ShardEnv env, CodecInstances instances) {
        long ownBytes = Math.min(Integer.MAX_VALUE, env.shards().partOf(HeapShare.CODECS) / CODEC_BLOCKS);
        return new Codecs(instances, new CodecMemory((int) ownBytes, env.shards()));
    }

    /** The limit that a controller applies to brokers that announce none. Its own size says nothing about theirs. */
    long replicasOfUnknownBrokers() {
        return get(BrokerConfigKeys.SEEDLOG_BROKER_MAX_REPLICAS, Integer.MAX_VALUE);
    }

    /** The number of replicas that this broker announces as its limit. */
    long replicas() {
        return get(BrokerConfigKeys.SEEDLOG_BROKER_MAX_REPLICAS,
                Math.min(HeapShare.REPLICAS.of(memoryBytes) / REPLICA_BYTES,
                        (long) (descriptors * REPLICAS_PER_DESCRIPTOR)));
    }

    /** The limits of each shard in each log directory. */
    DirectoryLimits ofDirectory(int shards) {
        int parts = shards * node.logDirs().size();
        FileLimits files = new FileLimits((int) (logDescriptors() / parts), Math.max(1, openLogFiles() / parts));
        return new DirectoryLimits(files,
                HeapShare.SEGMENTS.of(memoryBytes) / parts,
                get(BrokerConfigKeys.SEEDLOG_DISK_RESERVE_BYTES, DirectorySpace.DERIVED_RESERVE), parts);
    }

    private int openLogFiles() {
        return node.config().getInt(BrokerConfigKeys.SEEDLOG_LOG_OPEN_FILES);
    }

    private long logDescriptors() {
        // Files in use may double seedlog.log.open.files, but must leave descriptors for connections.
        return Math.min(2L * openLogFiles(), unreserved() - unreserved() / MIN_CONNECTIONS_PART);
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
        return unreserved() - (node.has(ProcessRole.BROKER) ? logDescriptors() : 0);
    }

    private long unreserved() {
        long reserved = Math.max(MIN_RESERVED_DESCRIPTORS, descriptors / RESERVED_DESCRIPTORS_PART);
        long ofMetrics = node.config().isSet(BrokerConfigKeys.SEEDLOG_METRICS_PORT) ? MetricsPort.MAX_CONNECTIONS : 0;
        return Math.max(descriptors - reserved - ofMetrics, descriptors / 2);
    }

    private long get(ConfigKey key, long derived) {
        return node.config().isSet(key) ? node.config().getLong(key) : derived;
    }
}
