package dev.seedlog.quorum.raft;

import dev.seedlog.env.Probes;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.message.BeginQuorumEpochMessages;
import dev.seedlog.raft.message.EndQuorumEpochMessages;
import dev.seedlog.raft.message.FetchMessages;
import dev.seedlog.raft.message.FetchSnapshotMessages;
import dev.seedlog.raft.message.VoteMessages;
import dev.seedlog.raft.message.VoterChangeMessages;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.BeginQuorumEpochRequest;
import dev.seedlog.wire.message.EndQuorumEpochRequest;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FetchSnapshotRequest;
import dev.seedlog.wire.message.UpdateRaftVoterRequest;
import dev.seedlog.wire.message.VoteRequest;

/**
 * Handles Raft requests on controller listeners. The supported APIs are:
 * <ul>
 * <li>Vote, versions 0 to 2
 * <li>BeginQuorumEpoch, EndQuorumEpoch and FetchSnapshot, versions 0 and 1
 * <li>Fetch, versions 12 to 18 (older versions do not carry the required epochs and are rejected)
 * <li>UpdateRaftVoter, version 0
 * </ul>
 *
 * <p>Requests for any partition other than the metadata log fail with INVALID_REQUEST.
 */
public final class QuorumHandlers {

    private final RaftDriver driver;
    private final Probes probes;

    public QuorumHandlers(RaftDriver driver, Probes probes) {
        this.probes = probes;
        this.driver = driver;
    }

    /** Handles UpdateRaftVoter. */
    public void updateVoter(RequestContext context, UpdateRaftVoterRequest request) {
        driver.handle(VoterChangeMessages.received(request, driver.settings().listener()),
                RaftReply.to(context, (response, none) -> {
                    if (response.error() == ErrorCode.NONE) {
                        probes.hit("quorum.voter.updated");
                    }
                    return VoterChangeMessages.updateResponse(response, listener(context));
                }));
    }

    /** Handles Vote. */
    public void vote(RequestContext context, VoteRequest request) {
        VoteMessages.received(request).ifPresentOrElse(asked -> driver.handle(asked,
                RaftReply.to(context, (response, none) -> response instanceof RaftResponse.Vote vote
                        ? VoteMessages.response(vote, listener(context), context.version())
                        : VoteMessages.rejection(response.error()))),
                () -> context.respond(VoteMessages.rejection(ErrorCode.INVALID_REQUEST)));
    }

    /** Handles BeginQuorumEpoch. */
    public void begin(RequestContext context, BeginQuorumEpochRequest request) {
        BeginQuorumEpochMessages.received(request).ifPresentOrElse(asked -> driver.handle(asked,
                RaftReply.to(context, (response, none) -> response instanceof RaftResponse.BeginQuorumEpoch begin
                        ? BeginQuorumEpochMessages.response(begin, listener(context), context.version())
                        : BeginQuorumEpochMessages.rejection(response.error()))),
                () -> context.respond(BeginQuorumEpochMessages.rejection(ErrorCode.INVALID_REQUEST)));
    }

    /** Handles EndQuorumEpoch. */
    public void end(RequestContext context, EndQuorumEpochRequest request) {
        EndQuorumEpochMessages.received(request).ifPresentOrElse(asked -> driver.handle(asked,
                RaftReply.to(context, (response, none) -> response instanceof RaftResponse.EndQuorumEpoch end
                        ? EndQuorumEpochMessages.response(end, listener(context), context.version())
                        : EndQuorumEpochMessages.rejection(response.error()))),
                () -> context.respond(EndQuorumEpochMessages.rejection(ErrorCode.INVALID_REQUEST)));
    }

    /** Handles a fetch of the metadata log. */
    public void fetch(RequestContext context, FetchRequest request) {
        context.setFromFollower(true);
        short version = context.version();
        if (driver.settings().clusterId().equals(request.clusterId())) {
            driver.clocks().onRequest(request);
        }
        FetchMessages.received(request, version).ifPresentOrElse(asked -> driver.handle(asked,
                RaftReply.to(context, (response, records) -> response instanceof RaftResponse.Fetch fetch
                        ? withClocks(FetchMessages.response(fetch, records, listener(context), version), request)
                        : FetchMessages.rejection(response.error()))),
                () -> context.respond(FetchMessages.rejection(ErrorCode.INVALID_REQUEST)));
    }

    /** Only the leader hears from all nodes. Other controllers have old readings. */
    private FetchResponse withClocks(FetchResponse response, FetchRequest request) {
        return driver.leads() ? driver.clocks().addTo(response, request) : response;
    }

    /** Handles FetchSnapshot. */
    public void fetchSnapshot(RequestContext context, FetchSnapshotRequest request) {
        FetchSnapshotMessages.received(request).ifPresentOrElse(asked -> driver.handle(asked,
                RaftReply.to(context, (response, bytes) -> response instanceof RaftResponse.FetchSnapshot fetch
                        ? FetchSnapshotMessages.response(fetch, bytes, listener(context), context.version())
                        : FetchSnapshotMessages.rejection(response.error()))),
                () -> context.respond(FetchSnapshotMessages.rejection(ErrorCode.INVALID_REQUEST)));
    }

    private static String listener(RequestContext context) {
        return context.connection().listenerName();
    }
}
