package dev.seedlog.real;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.network.SocketSettings;

/**
 * The thread, buffer, socket and file settings for a node.
 *
 * @param name the name used in thread names and log lines
 * @param shards the number of event loops
 * @param mailboxSlots the maximum number of outstanding requests from one shard to another
 * @param receiveSlabBytes the size of a shard's receive buffer, which also limits the input per event loop iteration
 * @param sendLimitBytes the maximum number of bytes queued per connection
 * @param flushThreads the number of threads for flushes
 * @param sockets the socket options
 * @param fileAccess the permissions of new files and directories
 */
public record RealNodeOptions(String name, int shards, int mailboxSlots, int receiveSlabBytes, int sendLimitBytes,
        int flushThreads, SocketSettings sockets, FileAccess fileAccess) {

    private static final int KAFKA_BUFFER_BYTES = 102_400;
    private static final int KIBI = 1024;
    /** With so much memory, a shard's shares hold its pools, a part of an upload, and a follower's response. */
    private static final long SHARD_MEMORY_BYTES = 244L * KIBI * KIBI;
    private static final int CORES_PER_SHARD = 4;
    /**
     * File systems commit concurrent flushes together: 8,000 small flushes take 2.9 s with 2 threads, 0.5 s with 16.
     */
    private static final int FLUSH_THREADS = 16;

    /** Checks that every size is positive. */
    public RealNodeOptions {
        requirePositive("shards", shards);
        requirePositive("mailboxSlots", mailboxSlots);
        requirePositive("receiveSlabBytes", receiveSlabBytes);
        requirePositive("sendLimitBytes", sendLimitBytes);
        requirePositive("flushThreads", flushThreads);
    }

    /** The defaults: one shard, 1,024 mailbox slots, a receive buffer and a send limit of 1 MiB, 16 flush threads. */
    public static RealNodeOptions named(String name) {
        return new RealNodeOptions(name, 1, KIBI, KIBI * KIBI, KIBI * KIBI, FLUSH_THREADS,
                SocketSettings.DEFAULT, FileAccess.OWNER);
    }

    /** Derives the options from a node's configuration and this host's resources. */
    public static RealNodeOptions of(NodeConfig node) {
        Config config = node.config();
        // Without seedlog.shards, the number of shards depends on the host.
        return named("node-" + node.nodeId())
                .withShards(node.shards().orElseGet(
                        () -> defaultShards(Runtime.getRuntime().availableProcessors(), ProcessMemory.maxBytes())))
                .withFileAccess(FileAccess.of(config))
                .withSockets(new SocketSettings(
                        bufferBytes(config.getInt(BrokerConfigKeys.SOCKET_SEND_BUFFER_BYTES)),
                        bufferBytes(config.getInt(BrokerConfigKeys.SOCKET_RECEIVE_BUFFER_BYTES)),
                        config.getInt(BrokerConfigKeys.SOCKET_LISTEN_BACKLOG_SIZE)));
    }

    /** Kafka's sample configuration repeats the default, so that value does not count as the operator's choice. */
    private static int bufferBytes(int configured) {
        return configured == KAFKA_BUFFER_BYTES ? SocketSettings.UNSET : Math.max(-1, configured);
    }

    /**
     * One shard per four cores, but two from four cores on; fewer if the heap is small. A shard handles hundreds of
     * MB/s, and each additional shard makes a light load more expensive (specs/results/performance.md#shards).
     */
    static int defaultShards(int cores, long memoryBytes) {
        int ofCores = cores < CORES_PER_SHARD ? 1 : Math.max(2, cores / CORES_PER_SHARD);
        return (int) Math.max(1, Math.min(ofCores, memoryBytes / SHARD_MEMORY_BYTES));
    }

    /** These options with another number of shards. */
    public RealNodeOptions withShards(int newShards) {
        return new RealNodeOptions(name, newShards, mailboxSlots, receiveSlabBytes, sendLimitBytes, flushThreads,
                sockets, fileAccess);
    }

    /** These options with other mailboxes. */
    public RealNodeOptions withMailboxSlots(int newSlots) {
        return new RealNodeOptions(name, shards, newSlots, receiveSlabBytes, sendLimitBytes, flushThreads, sockets,
                fileAccess);
    }

    /** These options with another receive buffer. */
    public RealNodeOptions withReceiveSlabBytes(int newBytes) {
        return new RealNodeOptions(name, shards, mailboxSlots, newBytes, sendLimitBytes, flushThreads, sockets,
                fileAccess);
    }

    /** These options with another send limit. */
    public RealNodeOptions withSendLimitBytes(int newBytes) {
        return new RealNodeOptions(name, shards, mailboxSlots, receiveSlabBytes, newBytes, flushThreads, sockets,
                fileAccess);
    }

    /** These options with other socket options. */
    public RealNodeOptions withSockets(SocketSettings newSockets) {
        return new RealNodeOptions(name, shards, mailboxSlots, receiveSlabBytes, sendLimitBytes, flushThreads,
                newSockets, fileAccess);
    }

    /** These options with other permissions of new files. */
    public RealNodeOptions withFileAccess(FileAccess newAccess) {
        return new RealNodeOptions(name, shards, mailboxSlots, receiveSlabBytes, sendLimitBytes, flushThreads, sockets,
                newAccess);
    }

    private static void requirePositive(String what, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(what + " is " + value + ", not positive");
        }
    }
}
