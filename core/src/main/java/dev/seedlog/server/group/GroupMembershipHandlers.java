package dev.seedlog.server.group;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.ClassicApis;
import dev.seedlog.group.classic.JoinCommand;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.server.service.CommandReplies;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Handles the classic group protocol's membership APIs.
 *
 * <ul>
 * <li>JoinGroup, versions 0 to 9. Later versions add the rebalance timeout (v1), a separate round trip to assign the
 *     member id (v4, KIP-394), static members (v5, KIP-345), the protocol type in the response (v7), a join reason (v8,
 *     KIP-800), and the option for the leader to skip assignment (v9, KIP-814).
 * <li>SyncGroup, versions 0 to 5. Version 3 adds static members, and version 5 adds the protocol type and name.
 * <li>Heartbeat, versions 0 to 4. Version 3 adds static members.
 * <li>LeaveGroup, versions 0 to 5. Up to version 2, a request removes one member; from version 3, it can remove
 *     several.
 * </ul>
 */
public final class GroupMembershipHandlers {

    private static final short FIRST_JOIN_VERSION_WITH_NULL_PROTOCOL = 7;
    private static final short FIRST_SYNC_VERSION_WITH_PROTOCOL = 5;
    private static final short FIRST_LEAVE_VERSION_OF_MANY = 3;

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final Grants grants;

    public GroupMembershipHandlers(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, Grants grants) {
        this.coordinators = coordinators;
        this.grants = grants;
    }

    void join(RequestContext context, JoinGroupRequest request) {
        Reply<JoinGroupResponse> reply = context.guard(new Reply<>() {
            @Override
            public void respond(JoinGroupResponse response) {
                boolean nullKnown = context.version() >= FIRST_JOIN_VERSION_WITH_NULL_PROTOCOL;
                context.respond(response.protocolName() == null && !nullKnown
                        ? response.toBuilder().protocolName("").build() : response);
            }

            @Override
            public void reject(Rejection rejection) {
                respond(JoinGroupResponse.builder().errorCode(rejection.error().code()).memberId(request.memberId())
                        .protocolName(null).build());
            }
        });
        submit(request.groupId(),
                groups -> groups.join(new JoinCommand(request, context.version(), identityOf(context)))
                        .by(context.client().user()),
                ifStillGranted(context, request.groupId(), reply));
    }

    static ClientIdentity identityOf(RequestContext context) {
        return new ClientIdentity(requireNonNullElse(context.clientId(), ""),
                "/" + context.connection().remote().host());
    }

    void sync(RequestContext context, SyncGroupRequest request) {
        // Java consumers fail if a coordinator is loading, but they can join again.
        Reply<SyncGroupResponse> reply = CommandReplies.of(context, rejection -> SyncGroupResponse.builder().errorCode(
                (rejection.error() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.REBALANCE_IN_PROGRESS
                        : rejection.error()).code())
                .build());
        boolean incomplete = context.version() >= FIRST_SYNC_VERSION_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null);
        if (incomplete) {
            reply.reject(Rejection.of(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
            return;
        }
        submit(request.groupId(), groups -> groups.sync(request).by(context.client().user()),
                ifStillGranted(context, request.groupId(), reply));
    }

    /** A deferred response has the subscriptions or the assignment of members, so it needs a grant when it is sent. */
    private <A> Reply<A> ifStillGranted(RequestContext context, String groupId, Reply<A> reply) {
        return context.guard(new Reply<>() {
            @Override
            public void respond(A response) {
                if (grants.on(context.client(), AclOperation.READ, ResourceType.GROUP, groupId) == null) {
                    reply.reject(Rejection.of(ErrorCode.GROUP_AUTHORIZATION_FAILED));
                } else {
                    reply.respond(response);
                }
            }

            @Override
            public void reject(Rejection rejection) {
                reply.reject(rejection);
            }
        });
    }

    void heartbeat(RequestContext context, HeartbeatRequest request) {
        Reply<ErrorCode> reply = context.guard(new Reply<>() {
            @Override
            public void respond(ErrorCode error) {
                context.respond(HeartbeatResponse.ofError(error));
            }

            @Override
            public void reject(Rejection rejection) {
                // Sessions restart after loading, so a heartbeat during it can succeed.
                ErrorCode error = rejection.error() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                        ? ErrorCode.NONE : rejection.error();
                respond(error);
            }
        });
        submit(request.groupId(), groups -> groups.heartbeat(request), reply);
    }

    void leave(RequestContext context, LeaveGroupRequest request) {
        boolean many = context.version() >= FIRST_LEAVE_VERSION_OF_MANY;
        List<LeaveGroupRequest.MemberIdentity> leavers = many ? request.members()
                : List.of(LeaveGroupRequest.MemberIdentity.builder().memberId(request.memberId()).build());
        Reply<LeaveGroupResponse> reply = context.guard(new Reply<>() {
            @Override
            public void respond(LeaveGroupResponse response) {
                context.respond(many ? response
                        : LeaveGroupResponse.builder().errorCode(response.members().get(0).errorCode()).build());
            }

            @Override
            public void reject(Rejection rejection) {
                if (rejection.error() == ErrorCode.UNKNOWN_MEMBER_ID) {
                    respond(unknown(leavers));
                } else {
                    context.respond(LeaveGroupResponse.ofError(rejection.error()));
                }
            }
        });
        submit(request.groupId(), groups -> groups.leave(request.groupId(), leavers), reply);
    }

    /** The group does not exist, so each member gets UNKNOWN_MEMBER_ID. */
    private static LeaveGroupResponse unknown(List<LeaveGroupRequest.MemberIdentity> leavers) {
        List<LeaveGroupResponse.MemberResponse> members = new ArrayList<>(leavers.size());
        for (LeaveGroupRequest.MemberIdentity leaver : leavers) {
            members.add(LeaveGroupResponse.MemberResponse.builder().memberId(leaver.memberId())
                    .groupInstanceId(leaver.groupInstanceId()).errorCode(ErrorCode.UNKNOWN_MEMBER_ID.code()).build());
        }
        return LeaveGroupResponse.builder().members(members).build();
    }

    private <A> void submit(String groupId, Function<ClassicApis, Command<GroupRecord, A>> command, Reply<A> reply) {
        if (groupId.isEmpty()) {
            reply.reject(Rejection.of(ErrorCode.INVALID_GROUP_ID));
        } else {
            coordinators.submit(groupId, groups -> command.apply(groups.of(ClassicApis.class, groupId)), reply);
        }
    }

    /** The response if a JoinGroup request fails. */
    static WireMessage joinFailed(JoinGroupRequest request, short version, ErrorCode error) {
        return JoinGroupResponse.builder().errorCode(error.code()).memberId(request.memberId()).build();
    }
}
