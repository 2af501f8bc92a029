package dev.seedlog.forwarding;

import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AddRaftVoterRequest;
import dev.seedlog.wire.message.AddRaftVoterResponse;
import dev.seedlog.wire.message.RemoveRaftVoterRequest;
import dev.seedlog.wire.message.RemoveRaftVoterResponse;
import java.util.function.Function;

/**
 * Defines how voter changes are forwarded to the metadata quorum leader: AddRaftVoter versions 0 and 1, and
 * RemoveRaftVoter version 0 (KIP-853).
 */
public final class VoterCalls {

    /** Adds a voter. */
    public static final ControllerCall<AddRaftVoterRequest, AddRaftVoterResponse> ADD =
            new VoterCall<>(Api.ADD_RAFT_VOTER, AddRaftVoterRequest::read, AddRaftVoterResponse::read,
                    rejection -> AddRaftVoterResponse.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build(),
                    AddRaftVoterResponse::errorCode);
    /** Removes a voter. */
    public static final ControllerCall<RemoveRaftVoterRequest, RemoveRaftVoterResponse> REMOVE =
            new VoterCall<>(Api.REMOVE_RAFT_VOTER, RemoveRaftVoterRequest::read, RemoveRaftVoterResponse::read,
                    rejection -> RemoveRaftVoterResponse.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build(),
                    RemoveRaftVoterResponse::errorCode);

    private VoterCalls() {
    }

    /** A voter change that is forwarded to the quorum leader. Only nodes other than the leader send this call. */
    private static final class VoterCall<Q extends WireMessage, A extends WireMessage> extends ControllerCall<Q, A> {

        private final Function<Rejection, A> rejected;
        private final Function<A, Short> error;

        private VoterCall(Api api, RequestReader<Q> requests, RequestReader<A> responses,
                Function<Rejection, A> rejected,
                Function<A, Short> error) {
            super(api, requests, responses);
            this.rejected = rejected;
            this.error = error;
        }

        /** This node became the leader while the request waited. The client retries and gets a response. */
        @Override
        protected Decision<MetadataRecord, A> decide(CallContext call, Q request) {
            return Decision.immediate(rejected.apply(Rejection.of(ErrorCode.NOT_LEADER_OR_FOLLOWER)));
        }

        @Override
        public A rejected(Q request, short version, Rejection rejection) {
            return rejected.apply(rejection);
        }

        @Override
        public short error(A response) {
            short code = error.apply(response);
            return code == ErrorCode.NOT_LEADER_OR_FOLLOWER.code() ? ErrorCode.NOT_CONTROLLER.code() : code;
        }
    }
}
