package dev.seedlog.raft;

import java.util.List;

/**
 * An input to the Raft state machine ({@link RaftKernel#step}), such as a received message, an expired timer or a
 * completed flush.
 */
public sealed interface RaftInput {

    /**
     * The first input.
     *
     * @param committedOffset the log is known to be committed below this offset
     * @param underRepair whether the log has lost records that this replica may have acknowledged. The replica then
     *     neither votes nor starts elections until {@link RaftEffect.RepairCompleted}
     * @param hasPartitions whether the node stores partition logs, which proves that its cluster is not new
     * @param wasSoleVoter whether the durable state names this replica as the only voter, although there are more now
     */
    record Start(long committedOffset, boolean underRepair, boolean hasPartitions, boolean wasSoleVoter)
            implements RaftInput {

        /** Starts with an intact log, in which only the snapshot is known to be committed. */
        public Start() {
            this(0, false, false, false);
        }
    }

    /** The deadline of the last step has passed. Early or late timers are harmless. */
    record TimerFired() implements RaftInput {
    }

    /**
     * A request from a peer.
     *
     * @param requestId an id chosen by the driver; exactly one reply refers to it
     */
    record RequestReceived(long requestId, RaftRequest request) implements RaftInput {
    }

    /** The connection of a pending request was closed, so it needs no reply. */
    record RequestAbandoned(long requestId) implements RaftInput {
    }

    /** The response to the {@link RaftEffect.SendRequest} with this correlation id. */
    record ResponseReceived(long correlationId, RaftResponse response) implements RaftInput {
    }

    /** A request got no response, because the connection failed or the request timed out. */
    record RequestFailed(long correlationId) implements RaftInput {
    }

    /**
     * A peer's process appears to be dead: its connection was reset and new connections are refused. Reported for each
     * refused connection attempt. The conclusion may be wrong, for example because of a firewall, so the kernel must
     * not use this input for anything other than triggering an election.
     */
    record PeerRefuses(int peerId) implements RaftInput {
    }

    /**
     * The state machine asks to append one batch of records, in the epoch in which it believes it is the leader.
     *
     * @param handle an id chosen by the state machine; {@link RaftEffect.AppendRecords} or
     *     {@link RaftEffect.RejectAppend} refers to it
     */
    record ClientAppend(long handle, int epoch, int recordCount, RecordsPayload payload) implements RaftInput {
    }

    /** A {@link RaftEffect.FlushLog} is complete. */
    record LogFlushed(long generation, long endOffset) implements RaftInput {
    }

    /** The quorum state up to this generation is durable. */
    record QuorumStatePersisted(long generation) implements RaftInput {
    }

    /** The truncation of this generation is durable. */
    record LogTruncated(long generation) implements RaftInput {
    }

    /** The state machine has written a durable snapshot of committed state. */
    record SnapshotWritten(SnapshotId id) implements RaftInput {
    }

    /**
     * A snapshot from the leader has durably replaced the log.
     *
     * @param controls the control records in the snapshot, in order; their offsets are irrelevant
     */
    record SnapshotInstalled(long generation, SnapshotId id, List<ControlRecord> controls) implements RaftInput {
    }

    /** The bytes of a {@link RaftEffect.InstallSnapshot} were corrupt. The log is unchanged. */
    record SnapshotRejected(long generation) implements RaftInput {
    }

    /** The state machine cannot continue as the leader of this epoch. Ignored for other epochs. */
    record ResignRequested(int epoch) implements RaftInput {
    }

    /** The node shuts down: a leader resigns, and this replica starts no more elections. */
    record ShutdownRequested(long timeoutNanos) implements RaftInput {
    }
}
