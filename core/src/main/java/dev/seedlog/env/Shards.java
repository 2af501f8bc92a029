package dev.seedlog.env;

import dev.seedlog.base.HeapShare;

/**
 * The shards of this node and their mailboxes. A mailbox is bounded, and FIFO for each pair of shards. Messages leave
 * at the end of the turn and arrive in a later turn of the receiver.
 */
public interface Shards {

    /** The memory of a process that has no limits of its own, such as a simulated one. */
    long DEFAULT_MEMORY_BYTES = 512L * 1024 * 1024;

    /** The number of this shard, from 0. */
    int self();

    int count();

    /** The memory that the shards share: the maximum of the heap or of direct memory, whichever is smaller. */
    default long memoryBytes() {
        return DEFAULT_MEMORY_BYTES;
    }

    /** This shard's equal part of a share of the memory, in bytes. */
    default long partOf(HeapShare share) {
        return share.of(memoryBytes()) / count();
    }

    /** Adds to a total atomically and without waiting, and returns its new value. Other shards see it at once. */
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

    /** Replies to the oldest outstanding request. The reserved slot always has room. */
    default void reply(int shard, ShardMessage reply) {
        reply(shard, 1, reply);
    }

    /** Replies to the {@code requests} oldest outstanding requests with one message. */
    void reply(int shard, int requests, ShardMessage reply);
}
