package dev.seedlog.raft;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A response between quorum replicas. The fields match the corresponding Kafka response, restricted to the single
 * metadata log partition.
 */
public sealed interface RaftResponse {

    /** The error of the request or the partition. */
    ErrorCode error();

    /** A top-level error response, without partition data. */
    record Rejected(ErrorCode error) implements RaftResponse {
    }

    /** The response to {@link RaftRequest.Vote}. */
    record Vote(ErrorCode error, LeaderInfo leader, boolean granted) implements RaftResponse {
    }

    /** The response to {@link RaftRequest.BeginQuorumEpoch}. */
    record BeginQuorumEpoch(ErrorCode error, LeaderInfo leader) implements RaftResponse {
    }

    /** The response to {@link RaftRequest.EndQuorumEpoch}. */
    record EndQuorumEpoch(ErrorCode error, LeaderInfo leader) implements RaftResponse {
    }

    /**
     * The response to {@link RaftRequest.AddVoter} and {@link RaftRequest.RemoveVoter}.
     *
     * @param message the error message
     */
    record VoterChange(ErrorCode error, @Nullable String message) implements RaftResponse {
    }

    /** The response to {@link RaftRequest.UpdateVoter}. */
    record UpdateVoter(ErrorCode error, LeaderInfo leader) implements RaftResponse {
    }

    /**
     * The response to {@link RaftRequest.Fetch}. It contains records, the point at which the logs diverge, or the id of
     * a snapshot to fetch first.
     *
     * @param highWatermark the leader's high watermark, or -1
     * @param divergingEpoch the end of the largest epoch that both logs may have; {@link OffsetAndEpoch#NONE} if the
     *     fetch was valid
     * @param snapshotId the snapshot to fetch, or {@link SnapshotId#NONE}
     */
    record Fetch(ErrorCode error, LeaderInfo leader, long highWatermark, long logStartOffset,
            OffsetAndEpoch divergingEpoch, SnapshotId snapshotId, FetchedBatches records) implements RaftResponse {
    }

    /**
     * The response to {@link RaftRequest.FetchSnapshot}.
     *
     * @param sizeBytes the size of the snapshot
     * @param position the position of {@code bytes}
     */
    record FetchSnapshot(ErrorCode error, LeaderInfo leader, SnapshotId snapshotId, long sizeBytes, long position,
            RecordsPayload bytes) implements RaftResponse {
    }
}
