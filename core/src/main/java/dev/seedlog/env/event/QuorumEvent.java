package dev.seedlog.env.event;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** An event that concerns this node's replica of the metadata log. */
public sealed interface QuorumEvent extends LoggedEvent {

    @Override
    default Subject subject() {
        return Subject.METADATA_LOG;
    }

    /** This node has become the leader. */
    record Elected(int leaderId, int epoch) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("Controller: node {} was elected in epoch {}", leaderId, epoch);
        }
    }

    /** This node changed to a Raft role other than leader. {@code leaderId} is -1 if the leader is unknown. */
    record ChangedRole(Enum<?> role, int epoch, int leaderId) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.debug("Metadata: {} in epoch {}, leader {}", role, epoch, leaderId);
        }
    }

    /** This node has decided its vote, which is not durable yet. */
    record Voted(int candidateId, int epoch) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.debug("Metadata: voting for node {} in epoch {}", candidateId, epoch);
        }
    }

    /** The leader has appended a voter set, which takes effect before it is committed (KIP-853). */
    record AppendedVoters(List<Integer> voters, long offset, int epoch) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("Metadata: appended the voters {} at offset {}, epoch {}", voters, offset, epoch);
        }
    }

    /** This node replaced its metadata with the contents of a snapshot. */
    record LoadedSnapshot(long endOffset, int epoch) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("Metadata: loaded a snapshot up to offset {}, epoch {}", endOffset, epoch);
        }
    }

    /** A snapshot is being written. */
    record BeganSnapshot(long endOffset, int epoch) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("Metadata: writing a snapshot up to offset {}, epoch {}", endOffset, epoch);
        }
    }

    /** A fetched snapshot is corrupt. */
    record RejectedSnapshot(@Nullable String reason) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.warn("Received a corrupt snapshot from the leader; fetching it again: {}", reason);
        }
    }

    /** A voter starts without a metadata log. */
    record FoundNoMetadata(String directory) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("The metadata directory {} is empty. This node does not vote until it knows whether the cluster"
                    + " is new, or has fetched its metadata", directory);
        }
    }

    /** The metadata log is corrupt, so this node started to fetch it again from the leader. */
    record BeganRepair(@Nullable String reason) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.error("The metadata log is corrupt: {}. This node will fetch the log from the leader, and will not vote"
                    + " until the repair is complete", reason);
        }
    }

    /** This node finished repairing its metadata log from the leader. */
    record CompletedRepair(long endOffset) implements QuorumEvent {
        @Override
        public void log(Logger to) {
            to.info("The metadata log was repaired up to offset {}", endOffset);
        }
    }
}
