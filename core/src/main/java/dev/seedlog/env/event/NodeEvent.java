package dev.seedlog.env.event;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** An event that concerns an entire node. */
public sealed interface NodeEvent extends LoggedEvent {

    @Override
    default Subject subject() {
        return Subject.THIS_NODE;
    }

    /** A log directory has failed. */
    record DirectoryOffline(String path, @Nullable String reason) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.error("Log directory {}: offline: {}", path, reason);
        }
    }

    /** The free space of a log directory has fallen below its reserve. */
    record RanLowOnSpace(String path, long freeBytes, long resumeBytes) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log directory {}: {} bytes are free, less than seedlog.disk.reserve.bytes; its replicas accept no"
                    + " writes until {} bytes are free. See specs/guides/repair.md", path, freeBytes, resumeBytes);
        }
    }

    /** A log directory is no longer low on disk space. */
    record RegainedSpace(String path, long freeBytes) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Log directory {}: {} bytes are free; its replicas accept writes again", path, freeBytes);
        }
    }

    /** A node deleted its ballast file to free enough disk space to start. */
    record ReleasedBallast(String path, long freeBytes) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log directory {}: only {} bytes are free; deleted the ballast file so that the node can start",
                    path, freeBytes);
        }
    }

    /** A log directory cannot be opened. */
    record DirectoryUnreadable(String path, @Nullable String reason) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.error("Failed to read log directory {}: {}", path, reason);
        }
    }

    /** The metadata assigns replicas to a log directory that the broker does not have. */
    record FoundDirectoryMissing(Uuid directoryId) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("The registered log directory with id {} is missing: it is not mounted, was replaced, or was"
                    + " removed from log.dirs. Its replicas will be fetched again from other brokers where possible",
                    directoryId);
        }
    }

    /** A checkpoint names partitions whose directories are missing. */
    record FoundLogsMissing(String path, List<TopicPartition> partitions) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log directory {} has no log for {}, although its checkpoints show that records existed. This"
                    + " broker will report data loss when it registers", path, partitions);
        }
    }

    /** A broker is deleting a deleted topic's log, left over because the broker was down or had quarantined it. */
    record DeletesLogOfDeletedTopic(String path, Uuid topicId) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Deleting {}: the metadata shows that topic {} was deleted", path, topicId);
        }
    }

    /** A broker is deleting the quarantined log of a reassigned replica, after comparing the log with the leader. */
    record ReclaimsLog(String path, Uuid topicId, TopicPartition partition, int leaderId, long sizeBytes)
            implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleting {} ({} bytes), whose records were verified against leader {}", partition,
                    path, sizeBytes, leaderId);
        }
    }

    /** A running broker re-registered and received a new broker epoch. */
    record RegisteredAgain(int brokerId, long fromEpoch, long toEpoch) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Broker {}: broker epoch {} -> {}, because a delayed registration from an earlier process replaced"
                    + " the current registration", brokerId, fromEpoch, toEpoch);
        }
    }

    /** The controller fenced a broker before its session expired, because the broker's process is gone. */
    record FencedEarly(int goneBrokerId) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Broker {}: fenced before its session expired, because its process is gone", goneBrokerId);
        }
    }

    /** A node that has started knows too few of the nodes' clocks to trust their median. */
    record AwaitsClocks(int knownCount, int nodeCount, long maxWaitMs) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Retention and expiration wait up to {} ms for the other nodes' clocks; {} of {} clocks are known",
                    maxWaitMs, knownCount, nodeCount);
        }
    }

    /** A node has stopped waiting for the other nodes' clocks. */
    record EndedClockWait(int knownCount, int nodeCount, boolean isTimedOut) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Retention and expiration start with {} of {} clocks{}", knownCount, nodeCount, isTimedOut
                    ? ". The other nodes are down, or they or the active controller do not exchange clocks" : "");
        }
    }

    /** A connection is closed because a response is overdue. */
    record RequestTimedOut(HostPort peer, Enum<?> api) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Closing the connection to {}: {} timed out", peer, api);
        }
    }

    /** A shard is stuck in one event loop iteration. {@code file} is empty unless it is waiting for a file. */
    record ShardStalled(int shard, long durationMs, String file) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Shard {} has been stalled for {} ms{}. Other brokers take over its partitions where they can",
                    shard, durationMs, file.isEmpty() ? "; take a thread dump to find the cause"
                            : ", waiting for " + file + "; check that disk");
        }
    }

    /** A stalled shard is running again. */
    record ShardResumed(int shard, long durationMs) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Shard {} resumed after a stall of about {} ms", shard, durationMs);
        }
    }

    /** A log directory has completed none of its pending flushes for {@code seedlog.fsync.timeout.ms}. */
    record FlushesStalled(String directory, long durationMs) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log directory {} has completed no fsync for {} ms; check that disk", directory, durationMs);
        }
    }

    /** A stalled log directory has completed a flush. */
    record FlushesResumed(String directory, long durationMs) implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.info("Log directory {} completed an fsync after a stall of about {} ms", directory, durationMs);
        }
    }

    /** A running broker has learned that it is fenced. */
    record NoticedFencing() implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("The controller has fenced this broker, because its heartbeat was late or it is stalled");
        }
    }

    /** A running broker has learned that it is no longer fenced. */
    record NoticedUnfencing() implements NodeEvent {
        @Override
        public void log(Logger to) {
            to.warn("The controller has unfenced this broker");
        }
    }
}
