package dev.seedlog.replica.served;

import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;

/** A partition that this broker serves to consumers, as the leader or as a follower (KIP-392). */
public abstract class ServedPartition {

    private final PartitionLog log;
    private int leaderEpoch;

    /** Starts the leader epoch. */
    protected ServedPartition(PartitionLog log, int leaderEpoch) {
        this.log = log;
        this.leaderEpoch = leaderEpoch;
    }

    public final PartitionLog log() {
        return log;
    }

    public final int leaderEpoch() {
        return leaderEpoch;
    }

    /** The broker keeps its role in a new leader epoch. */
    protected final void enterEpoch(int newLeaderEpoch) {
        leaderEpoch = newLeaderEpoch;
    }

    /** The high watermark that this broker knows. */
    public final long highWatermark() {
        return log.highWatermark();
    }

    /**
     * The first offset that a consumer may not read.
     *
     * @param committedOnly whether the reader uses read_committed
     */
    public final long readableEnd(boolean committedOnly) {
        return committedOnly ? log.lastStableOffset() : highWatermark();
    }

    /**
     * Reads batches that are in memory. Other batches are prefetched, and waiting fetches are woken when they are
     * loaded.
     *
     * @param committedOnly whether the reader uses read_committed, and stops at the last stable offset
     * @throws dev.seedlog.log.file.LogDirectoryOffline if the log's directory is offline
     */
    public final LogRead read(long offset, int maxBytes, boolean minOneBatch, boolean committedOnly) {
        return log.readForConsumer(offset, maxBytes, minOneBatch, readableEnd(committedOnly));
    }

    /** Adds a request to notify when the partition changes or the leader epoch ends. */
    public abstract void await(Waiter waiter);
}
