package dev.seedlog.quorum;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.raft.FetchedBatches;
import dev.seedlog.raft.LeaderInfo;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.RaftKernel;
import dev.seedlog.raft.RaftLogView;
import dev.seedlog.raft.RaftRequest;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.SlicePayload;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a leader has the metadata that this replica has committed.
 *
 * <p>Raft compares logs by offsets and epochs, which is only sound while a majority keeps its disks. Controllers that
 * were formatted again, or restored from old copies, write other records with the same offsets and epochs. So a replica
 * first fetches its own last committed batch from a leader, and compares the checksums. This probe is a fetch without a
 * replica id: it acknowledges nothing, and Kafka's controllers serve it, too.
 */
final class HistoryCheck {

    /** The result of a probe. */
    enum Verdict {
        /** The leader has the batch, or has replaced it by a snapshot, which {@link SnapshotLineage} checks. */
        SAME,
        /** The leader lacks the batch. */
        OTHER,
        /** The peer does not lead, or leads an old epoch. */
        UNKNOWN
    }

    /**
     * A fetch of one committed batch.
     *
     * @param checksum the checksum of this replica's batch
     * @param isOfOldEpoch whether this replica knows a later epoch than the leader's
     */
    record Probe(RaftRequest.Fetch request, long checksum, boolean isOfOldEpoch) {
    }

    private final String clusterId;
    private final RaftKernel kernel;
    private final RaftLogView view;
    private final MetadataLogReader reader;

    HistoryCheck(String clusterId, RaftKernel kernel, RaftLogView view, MetadataLogReader reader) {
        this.clusterId = clusterId;
        this.kernel = kernel;
        this.view = view;
        this.reader = reader;
    }

    /** Whether the kernel ignores this leader: it has an older epoch, or another id in the same one. */
    boolean isIgnored(LeaderInfo leader) {
        QuorumState known = kernel.quorumState();
        return leader.leaderId() >= 0 && (leader.epoch() < known.epoch()
                || leader.epoch() == known.epoch() && known.hasLeader() && leader.leaderId() != known.leaderId());
    }

    /** The probe for the leader of an epoch; null if the log has no committed batch that this leader must have. */
    @Nullable Probe probe(int leaderEpoch) {
        long start = view.startOffset();
        long committedEnd = Math.min(kernel.highWatermark(), view.end().offset());
        long end = Math.min(committedEnd, view.endOffsetForEpoch(leaderEpoch).offset());
        if (committedEnd <= start || end <= start && start > 0) {
            return null;
        }
        // If the whole log is of later epochs, its first batch contradicts whatever that leader has committed.
        long offset = Math.max(0, end - 1);
        QuorumObserver.CommittedBatch batch = reader.batchAt(offset);
        return new Probe(new RaftRequest.Fetch(clusterId, ReplicaKey.NONE, leaderEpoch, offset,
                Math.min(batch.epoch(), leaderEpoch), Long.MAX_VALUE, 1, 0), batch.checksum(),
                leaderEpoch < kernel.quorumState().epoch());
    }

    /**
     * Judges the response to a probe. The leader of a current epoch has all committed records (Raft, section 5.4). The
     * leader of an old one has those up to its epoch, provided that it has committed a record of its own.
     */
    static Verdict judge(Probe probe, RaftResponse response) {
        if (!(response instanceof RaftResponse.Fetch fetch) || fetch.error() != ErrorCode.NONE
                || probe.isOfOldEpoch() && fetch.highWatermark() <= 0) {
            return Verdict.UNKNOWN;
        }
        if (fetch.snapshotId().isPresent() ? contradicts(fetch.snapshotId(), probe.request())
                : !beginsWith(fetch.records(), probe.checksum())) {
            return Verdict.OTHER;
        }
        return probe.isOfOldEpoch() ? Verdict.UNKNOWN : Verdict.SAME;
    }

    /** Whether the snapshot and the probed record cannot be in one log, where epochs never decrease. */
    private static boolean contradicts(SnapshotId snapshot, RaftRequest.Fetch probe) {
        return snapshot.endOffset() > probe.fetchOffset() ? snapshot.epoch() < probe.lastFetchedEpoch()
                : snapshot.epoch() > probe.lastFetchedEpoch();
    }

    private static boolean beginsWith(FetchedBatches batches, long checksum) {
        if (batches.isEmpty()) {
            return false;
        }
        BufferSlice bytes = ((SlicePayload) batches.payload()).slice();
        BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        return cursor.next() == BatchCursor.Step.BATCH && cursor.batch().crc() == checksum;
    }
}
