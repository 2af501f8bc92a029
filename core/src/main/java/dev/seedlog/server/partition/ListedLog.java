package dev.seedlog.server.partition;

import static dev.seedlog.server.partition.ListOffsetsHandler.EARLIEST;
import static dev.seedlog.server.partition.ListOffsetsHandler.EARLIEST_LOCAL;
import static dev.seedlog.server.partition.ListOffsetsHandler.LATEST_TIERED;
import static java.util.Objects.requireNonNull;

import dev.seedlog.log.NotLoadedException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.replica.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The log and leader epoch that a ListOffsets lookup reads from. A search that spans several event loop iterations
 * restarts if either of them changes.
 */
record ListedLog(PartitionLog log, int leaderEpoch) {

    /** The log of a replica in any role; null if it cannot be read. */
    static @Nullable ListedLog of(@Nullable Replica replica) {
        PartitionLog log = replica == null ? null : replica.log();
        return log == null || log.isClosed() || !log.isOnline() ? null
                : new ListedLog(log, requireNonNull(replica).metadata().leaderEpoch());
    }

    /** The leader epoch of an offset in either tier. */
    int epochOf(long offset) {
        return TieredLog.of(log).epochs().epochOf(offset);
    }

    /**
     * The start or the end of a tier; -1 if there is none. A follower gets a lower bound of an unknown start, because
     * its fetches of all other partitions would wait behind this request.
     *
     * @throws NotLoadedException if the leader has yet to read it from the object store
     */
    long boundary(long timestamp, boolean isFollower) {
        TieredLog tiers = TieredLog.of(log);
        RemoteLog remote = log.remote();
        if (timestamp == EARLIEST_LOCAL) {
            return log.logStartOffset();
        } else if (timestamp == EARLIEST && (isFollower || tiers.isStartKnown())) {
            return tiers.startOffset();
        } else if (remote == null) {
            return -1;
        } else if (!remote.isLoaded()) {
            throw new NotLoadedException();
        } else if (timestamp == LATEST_TIERED) {
            return remote.endOffset() - 1;
        }
        return Math.max(remote.endOffset(), tiers.startOffset());
    }
}
