package dev.seedlog.controller;

import dev.seedlog.base.Uuid;
import java.util.List;

/** The session of a broker, from its heartbeats. It is not in the log. */
final class BrokerSession {

    private static final long NONE = -1;

    private List<Uuid> offlineDirectories = List.of();
    private long lastContactNanos;
    private boolean heard;
    private long metadataOffset = NONE;
    private long shutdownOffset = NONE;
    private long changeEndOffset;
    private boolean givenUp;

    /** A session that starts now, before the first heartbeat. */
    BrokerSession(long nowNanos) {
        lastContactNanos = nowNanos;
    }

    /** Records a heartbeat with the offset up to which the broker has read the metadata. */
    void touch(long nowNanos, long readOffset) {
        lastContactNanos = nowNanos;
        heard = true;
        metadataOffset = readOffset;
    }

    /** Records the offline log directories of a heartbeat. Each names all of them, so a shorter list is older. */
    void recordOffline(List<Uuid> directories) {
        if (directories.size() > offlineDirectories.size()) {
            offlineDirectories = List.copyOf(directories);
        }
    }

    /** Whether the broker's process has reported a log directory as offline. */
    boolean isOffline(Uuid directory) {
        return offlineDirectories.contains(directory);
    }

    /** Records that the fenced broker has left the ISRs, except as their last member. */
    void giveUp() {
        givenUp = true;
    }

    /** Whether the fenced broker has left the ISRs. */
    boolean isGivenUp() {
        return givenUp;
    }

    /** Records the end offset of a change of the broker's state. */
    void changedBefore(long endOffset) {
        changeEndOffset = endOffset;
    }

    /** Whether the last change of the broker's state is committed. */
    boolean isSettled(long highWatermark) {
        return changeEndOffset <= highWatermark;
    }

    /** Starts a controlled shutdown, which is complete when all other brokers have read this offset. */
    void beginShutdown(long offset) {
        if (shutdownOffset == NONE) {
            shutdownOffset = offset;
        }
    }

    /** Ends a controlled shutdown, because a fenced broker may stop at once. */
    void endShutdown() {
        shutdownOffset = NONE;
    }

    boolean isShuttingDown() {
        return shutdownOffset != NONE;
    }

    long shutdownOffset() {
        return shutdownOffset;
    }

    long metadataOffset() {
        return metadataOffset;
    }

    /** Whether this controller has received a heartbeat. */
    boolean isHeard() {
        return heard;
    }

    long lastContactNanos() {
        return lastContactNanos;
    }
}
