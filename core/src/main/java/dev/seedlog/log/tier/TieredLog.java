package dev.seedlog.log.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.LogLookup;
import dev.seedlog.log.NotLoadedException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import org.jspecify.annotations.Nullable;

/**
 * The client-facing view of a partition across both storage tiers: the {@link RemoteLog}, if any, followed by the local
 * segments. {@link PartitionLog} covers only the local segments, so its log start offset is the local log start offset.
 */
public final class TieredLog {
    private final PartitionLog local;
    private final @Nullable RemoteLog remote;

    private TieredLog(PartitionLog local) {
        this.local = local;
        this.remote = local.remote();
    }

    /** Returns a view for immediate use. The view does not notice when tiered storage is enabled or disabled. */
    public static TieredLog of(PartitionLog local) {
        return new TieredLog(local);
    }

    /** The first offset that may be read from any tier; only a lower bound unless {@link #isStartKnown()}. */
    public long startOffset() {
        return remote == null ? local.logStartOffset() : Math.min(remote.startOffset(), local.logStartOffset());
    }

    public boolean isStartKnown() {
        return remote == null || remote.isLoaded() || remote.startOffset() >= local.logStartOffset();
    }

    /** Whether this offset precedes the local log, and may therefore be available only in the object store. */
    public boolean isOnlyRemote(long offset) {
        return remote != null && offset < local.logStartOffset() && offset >= remote.startOffset();
    }

    /**
     * Advances the log start offset for DeleteRecords. With tiered storage, the change is asynchronous.
     *
     * @param offset at most the high watermark
     */
    public void deleteRecordsBefore(long offset) {
        if (remote == null) {
            local.deleteRecordsBefore(offset, DeletionCause.DELETE_RECORDS);
        } else {
            remote.deleteRecordsBefore(offset);
        }
    }

    /**
     * Like {@link LogLookup#batchByTimestamp}, in both tiers.
     *
     * @throws NotLoadedException if the result is not known yet
     */
    public @Nullable BatchPosition batchByTimestamp(long timestampMs, long fromOffset) {
        long from = Math.max(fromOffset, startOffset());
        BatchPosition found = isOnlyRemote(from) ? requireNonNull(remote).batchByTimestamp(timestampMs, from) : null;
        return found != null ? found : local.lookup().batchByTimestamp(timestampMs, from);
    }

    /**
     * Like {@link LogLookup#batchOfMaxTimestamp}, in both tiers.
     *
     * @throws NotLoadedException if the result is not known yet
     */
    public @Nullable BatchPosition batchOfMaxTimestamp() {
        long remoteMs = isOnlyRemote(startOffset()) ? requireNonNull(remote).maxTimestampMs() : -1;
        long localMs = local.state().segments.all().stream().mapToLong(Segment::maxTimestampMs).max().orElseThrow();
        BatchPosition found =
                remoteMs >= 0 && remoteMs >= localMs ? requireNonNull(remote).batchByTimestamp(remoteMs, 0) : null;
        return found != null ? found : local.lookup().batchOfMaxTimestamp();
    }

    /** The leader epochs of both tiers, as far as they are known. Callers must not change them. */
    public LeaderEpochCache epochs() {
        if (remote == null) {
            return local.leaderEpochs().local();
        }
        LeaderEpochCache both = LeaderEpochCache.of(remote.epochs());
        both.truncateFromEnd(local.logStartOffset());
        // The local cache may still start below the log start offset, while retention deletes the segments.
        both.append(local.leaderEpochs().between(local.logStartOffset(), Long.MAX_VALUE));
        return both;
    }

    /**
     * The end of a leader epoch in both tiers. The result is only an upper bound if {@link #isEpochEndKnown} is false,
     * or if the object store has lost later records, whose epochs are then unknown.
     */
    public EpochEnd endOffsetFor(int leaderEpoch) {
        return (isLocal(leaderEpoch) ? local.leaderEpochs() : epochs()).endOf(leaderEpoch, local.logEndOffset());
    }

    /** Returns false if the leader epoch may end among the uploaded records, and the manifest is not loaded. */
    public boolean isEpochEndKnown(int leaderEpoch) {
        return leaderEpoch < 0 || isStartKnown() || isLocal(leaderEpoch);
    }

    private boolean isLocal(int leaderEpoch) {
        int firstEpoch = local.leaderEpochs().epochOf(local.logStartOffset());
        EpochEntry earliest = local.leaderEpochs().earliest();
        return earliest != null && leaderEpoch >= Math.max(firstEpoch, earliest.epoch());
    }

    /**
     * Installs the producer state for the log end offset into an empty local log.
     *
     * @param done called asynchronously once the state is durable, before {@link PartitionLog.Listener#onAppendable}
     */
    public void installProducers(ProducerSnapshot snapshot, Runnable done) {
        // A follower empties its log first, and fetches nothing until the snapshot is durable.
        Invariant.check(local.sizeBytes() == 0 && snapshot.offset() == local.logEndOffset(), "log-installed-producers",
                local.partition(), "cannot install the producer state at offset %d in a log that ends at %d or has"
                        + " records",
                snapshot.offset(), local.logEndOffset());
        snapshot.loadInto(local.producers(), 0);
        local.flushes().keep(snapshot);
        awaitSnapshot(snapshot.offset(), done);
    }

    private void awaitSnapshot(long offset, Runnable done) {
        local.flushes().awaitSnapshots(() -> {
            if (local.flushes().isSnapshotPending(offset)) {
                awaitSnapshot(offset, done);
            } else {
                done.run();
                local.storage().reportAppendable();
            }
        });
    }
}
