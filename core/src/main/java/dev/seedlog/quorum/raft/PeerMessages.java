package dev.seedlog.quorum.raft;

import dev.seedlog.raft.RaftRequest;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.message.BeginQuorumEpochMessages;
import dev.seedlog.raft.message.EndQuorumEpochMessages;
import dev.seedlog.raft.message.FetchMessages;
import dev.seedlog.raft.message.FetchSnapshotMessages;
import dev.seedlog.raft.message.FetchedBatchReader;
import dev.seedlog.raft.message.VoteMessages;
import dev.seedlog.raft.message.VoterChangeMessages;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.BeginQuorumEpochResponse;
import dev.seedlog.wire.message.EndQuorumEpochResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FetchSnapshotResponse;
import dev.seedlog.wire.message.UpdateRaftVoterResponse;
import dev.seedlog.wire.message.VoteResponse;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the Raft kernel's requests to Kafka protocol messages, and decodes the responses for the kernel. */
final class PeerMessages {

    private static final short PRE_VOTE_VERSION = 2;

    private final String listener;
    private final FetchedBatchReader batches;
    private final PeerClocks clocks;

    /** Creates a converter for a quorum that communicates over the given listener. */
    PeerMessages(String listener, RecordReader records, PeerClocks clocks) {
        this.listener = listener;
        this.batches = new FetchedBatchReader(records);
        this.clocks = clocks;
    }

    /** The API of a request. */
    static Api api(RaftRequest request) {
        if (request instanceof RaftRequest.Vote) {
            return Api.VOTE;
        } else if (request instanceof RaftRequest.BeginQuorumEpoch) {
            return Api.BEGIN_QUORUM_EPOCH;
        } else if (request instanceof RaftRequest.EndQuorumEpoch) {
            return Api.END_QUORUM_EPOCH;
        } else if (request instanceof RaftRequest.Fetch) {
            return Api.FETCH;
        } else if (request instanceof RaftRequest.UpdateVoter) {
            return Api.UPDATE_RAFT_VOTER;
        }
        return Api.FETCH_SNAPSHOT;
    }

    /** Converts a request to a protocol message. Returns null for a pre-vote if the version does not support it. */
    @Nullable WireMessage message(RaftRequest request, short version) {
        if (request instanceof RaftRequest.Vote vote) {
            return vote.preVote() && version < PRE_VOTE_VERSION ? null : VoteMessages.request(vote);
        } else if (request instanceof RaftRequest.BeginQuorumEpoch begin) {
            return BeginQuorumEpochMessages.request(begin);
        } else if (request instanceof RaftRequest.EndQuorumEpoch end) {
            return EndQuorumEpochMessages.request(end);
        } else if (request instanceof RaftRequest.Fetch fetch) {
            return clocks.addTo(FetchMessages.request(fetch, version));
        } else if (request instanceof RaftRequest.UpdateVoter update) {
            return VoterChangeMessages.request(update);
        }
        return FetchSnapshotMessages.request((RaftRequest.FetchSnapshot) request);
    }

    /**
     * Reads a response.
     *
     * @throws WireFormatException if it is malformed or does not match the request
     */
    RaftResponse read(Api api, WireReader body, short version) {
        try {
            return received(api, body, version).orElseThrow(() -> new WireFormatException(api + " response",
                    body.position(), "the response does not match the request"));
        } catch (BadBatchException | IllegalArgumentException e) {
            throw new WireFormatException(api + " response", body.position(), String.valueOf(e.getMessage()));
        }
    }

    private Optional<RaftResponse> received(Api api, WireReader body, short version) {
        return switch (api) {
            case VOTE -> VoteMessages.received(VoteResponse.read(body, version), listener);
            case BEGIN_QUORUM_EPOCH ->
                    BeginQuorumEpochMessages.received(BeginQuorumEpochResponse.read(body, version), listener);
            case END_QUORUM_EPOCH ->
                    EndQuorumEpochMessages.received(EndQuorumEpochResponse.read(body, version), listener);
            case UPDATE_RAFT_VOTER -> Optional.of(
                    VoterChangeMessages.received(UpdateRaftVoterResponse.read(body, version), listener));
            case FETCH -> {
                FetchResponse response = FetchResponse.read(body, version);
                clocks.onResponse(response);
                yield FetchMessages.received(response, listener, version, batches);
            }
            default -> FetchSnapshotMessages.received(FetchSnapshotResponse.read(body, version), listener);
        };
    }
}
