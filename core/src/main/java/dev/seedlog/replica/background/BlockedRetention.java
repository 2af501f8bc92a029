package dev.seedlog.replica.background;

import dev.seedlog.base.DurationText;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.replica.Replica;
import java.util.Optional;

/** Explains why retention cannot delete a replica's records, for the broker's log and for {@code seedlog status}. */
public final class BlockedRetention {

    /** Kafka's default {@code message.timestamp.after.max.ms} accepts a producer's clock that is this far ahead. */
    private static final long MAX_TOLERATED_LEAD_MS = 3_600_000;
    private static final long MIN_TOLERATED_LEAD_MS = 60_000;

    private BlockedRetention() {
    }

    /** The reason and the remedy; empty if retention can proceed, or has nothing to do. */
    public static Optional<String> of(Replica replica, long nowMs) {
        PartitionLog log = replica.log();
        if (log == null || log.isClosed() || !log.isOnline() || !log.isAppendable() || !log.config().deletes()) {
            return Optional.empty();
        } else if (replica.leader() != null) {
            return byTimestamp(log, nowMs);
        } else if (!replica.metadata().hasLeader() && hasExpiredSegments(log)) {
            return Optional.of("retention deletes nothing without a leader. Restore the partition's leader, or"
                    + " delete the topic, to free the disk space of the expired segments.");
        }
        return Optional.empty();
    }

    private static boolean hasExpiredSegments(PartitionLog log) {
        try {
            return log.hasExpiredSegments();
        } catch (LogDirectoryOffline e) {
            // The log directory's failure listener has already been notified.
            return false;
        }
    }

    private static Optional<String> byTimestamp(PartitionLog log, long nowMs) {
        long retentionMs = log.config().retentionMs();
        long leadMs = maxTimestampMs(log) - nowMs;
        long toleratedLeadMs = Math.max(MIN_TOLERATED_LEAD_MS, Math.min(retentionMs, MAX_TOLERATED_LEAD_MS));
        if (retentionMs < 0 || leadMs <= toleratedLeadMs) {
            return Optional.empty();
        }
        return Optional.of("retention is blocked by a record whose timestamp is " + DurationText.describe(leadMs)
                + " in the future. Neither that record's segment nor any later segment expires by retention.ms before"
                + " then. Remove the record with kafka-delete-records, or set retention.bytes. Correct the producer's"
                + " timestamps, and limit them with message.timestamp.after.max.ms.");
    }

    private static long maxTimestampMs(PartitionLog log) {
        long maxMs = log.maxTimestampMs();
        RemoteLog remote = log.remote();
        return remote != null && remote.isLoaded() ? Math.max(maxMs, remote.maxTimestampMs()) : maxMs;
    }
}
