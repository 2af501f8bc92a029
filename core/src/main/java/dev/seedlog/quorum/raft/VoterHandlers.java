package dev.seedlog.quorum.raft;

import dev.seedlog.forwarding.VoterCalls;
import dev.seedlog.machine.Rejection;
import dev.seedlog.raft.RaftRequest;
import dev.seedlog.raft.message.VoterChangeMessages;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AddRaftVoterRequest;
import dev.seedlog.wire.message.RemoveRaftVoterRequest;
import java.util.Optional;

/**
 * Handles AddRaftVoter, versions 0 and 1, and RemoveRaftVoter, version 0 (KIP-853), on the quorum leader. Any other
 * controller returns NOT_LEADER_OR_FOLLOWER.
 *
 * <p>Limitation: the leader does not ask a new voter which {@code kraft.version} levels it supports.
 */
public final class VoterHandlers {

    private final RaftDriver driver;

    public VoterHandlers(RaftDriver driver) {
        this.driver = driver;
    }

    /** Handles AddRaftVoter. */
    public void add(RequestContext context, AddRaftVoterRequest request) {
        String listener = driver.settings().listener();
        Optional<RaftRequest.AddVoter> asked = VoterChangeMessages.received(request, listener);
        if (asked.isEmpty()) {
            context.respond(VoterCalls.ADD.rejected(request, context.version(), new Rejection(ErrorCode.INVALID_REQUEST,
                    "A voter needs an id, and an address for the listener " + listener + ".")));
        } else {
            driver.handle(asked.get(),
                    RaftReply.to(context, (response, none) -> VoterChangeMessages.addResponse(response)));
        }
    }

    /** Handles RemoveRaftVoter. */
    public void remove(RequestContext context, RemoveRaftVoterRequest request) {
        driver.handle(VoterChangeMessages.received(request),
                RaftReply.to(context, (response, none) -> VoterChangeMessages.removeResponse(response)));
    }
}
