package dev.seedlog.env;

import dev.seedlog.base.HeapBudget;
import org.jspecify.annotations.Nullable;

/**
 * Message passing between the shards (event loop threads) of this node. Mailboxes are bounded, and are FIFO for each
 * pair of shards. Messages are sent at the end of the sender's event loop iteration and delivered in a later iteration
 * of the receiver.
 */
public interface Shards {

    /** The memory of a process that has no limits of its own, such as a simulated one. */
    long DEFAULT_MEMORY_BYTES = 512L * 1024 * 1024;

    /** The number of this shard, from 0. */
    int self();

    /** The number of shards, excluding the control loop. */
    int count();

    /**
     * The number of the control loop, if the program {@linkplain NodeProgram#hasControlLoop has one}. It is an event
     * loop for work that must continue while a shard is blocked, and exchanges messages like a shard.
     */
    default int controlLoop() {
        return count();
    }

    /**
     * An event loop iteration in progress.
     *
     * @param iteration identifies the iteration among those of its shard
     * @param operation distinguishes successive file operations
     * @param file the path of the file operation that the shard is waiting for, or null
     */
    record Activity(long iteration, long operation, @Nullable String file) {
    }

    /** What another shard is doing right now, or null if it is idle. Works even if that shard is blocked. */
    default @Nullable Activity activityOf(int shard) {
        return null;
    }

    /** The memory that the shards share: the maximum of the heap or of direct memory, whichever is smaller. */
    default long memoryBytes() {
        return DEFAULT_MEMORY_BYTES;
    }

    /** This shard's portion of a memory budget that is divided equally among the shards, in bytes. */
    default long partOf(HeapBudget share) {
        return share.of(memoryBytes()) / count();
    }

    /** The queue between all shards and the audit log writer. */
    default AuditBacklog auditBacklog() {
        return AuditBacklog.NONE;
    }

    /** Atomically adds to a counter without blocking and returns the new value, which other shards see immediately. */
    long addTo(NodeTotal total, long bytes);

    /**
     * Sends a request. It reserves a slot for the reply in this shard's mailbox, so that two full mailboxes cannot
     * block each other.
     *
     * @return false if the mailbox is full and nothing was sent
     */
    boolean trySend(int shard, ShardMessage request);

    /** The limit for outstanding requests to one shard. */
    int capacity();

    /** Replies to the oldest outstanding request. The reply always fits, because the request reserved a slot. */
    default void reply(int shard, ShardMessage reply) {
        reply(shard, 1, reply);
    }

    /** Replies to the {@code requests} oldest outstanding requests with one message. */
    void reply(int shard, int requests, ShardMessage reply);
}
