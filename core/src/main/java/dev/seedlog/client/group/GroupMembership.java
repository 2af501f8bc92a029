package dev.seedlog.client.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.CoordinatorLookup;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A member's side of the classic group protocol: it finds the coordinator, joins, syncs, sends heartbeats, and joins
 * again after a rebalance. Responses to requests of an earlier round are ignored.
 */
final class GroupMembership {

    private final ClusterClient cluster;
    private final GroupSettings settings;
    private final Owner owner;
    private final GroupRequests requests;
    private final CoordinatorLookup lookup;
    private final Timer heartbeat;
    private final Timer retry;
    private final long backoffNanos;
    private MemberState state = MemberState.UNJOINED;
    private GroupGeneration generation = GroupGeneration.NONE;
    private @Nullable String protocolName;
    private long round;
    private boolean prepared;
    private boolean isHeartbeatInFlight;
    private boolean rejoin;

    /** The consumer that uses the membership. */
    interface Owner {

        /**
         * The member is about to join. The owner revokes partitions and commits first, then calls {@link
         * GroupMembership#prepared()}.
         */
        void onPrepare();

        /** The subscription for the JoinGroup request. */
        ConsumerProtocol.Subscription onJoin();

        /** This member is the leader: computes the assignment of every member. */
        SortedMap<String, BufferSlice> onLead(SortedMap<String, ConsumerProtocol.Subscription> members);

        /** The assignment of the current generation. */
        void onAssigned(SortedSet<TopicPartition> assigned);

        /** The coordinator removed the member from its generation. Others may already have its partitions. */
        void onFenced();

        /** The coordinator may be known now. The owner sends the requests that wait for it. */
        void onCoordinator();

        /** The member left ({@code NONE}), or an error prevents it from joining. */
        void onStopped(ErrorCode why);
    }

    GroupMembership(ShardEnv env, ClusterClient cluster, GroupSettings settings, Owner owner) {
        this.cluster = cluster;
        this.settings = settings;
        this.owner = owner;
        this.requests = new GroupRequests(settings);
        this.backoffNanos = cluster.settings().minBackoffNanos();
        this.lookup = new CoordinatorLookup(env, cluster, settings.groupId(), backoffNanos, new Found());
        this.heartbeat = env.timers().create("heartbeat", this::sendHeartbeat);
        this.retry = env.timers().create("join retry", this::advance);
    }

    MemberState state() {
        return state;
    }

    GroupGeneration generation() {
        return generation;
    }

    /** The channel to the coordinator, or null if it is unknown or not ready. */
    @Nullable ClientChannel coordinator() {
        return lookup.channel();
    }

    /** Searches the coordinator again, after an error or a request without a response. */
    void forgetCoordinator() {
        lookup.invalidate();
    }

    /** Sends the next request of the protocol, if it is due. */
    void advance() {
        if (state == MemberState.STABLE && rejoin) {
            become(MemberState.UNJOINED);
        }
        if (retry.armed() || state != MemberState.UNJOINED && state != MemberState.PREPARING) {
            return;
        }
        if (lookup.channel() == null) {
            return;
        }
        if (state == MemberState.UNJOINED) {
            prepared = false;
            become(MemberState.PREPARING);
            owner.onPrepare();
        } else if (prepared) {
            join();
        }
    }

    /** The owner has finished its work before the join. */
    void prepared() {
        prepared = true;
        advance();
    }

    /** Joins again, because a rebalance is in progress or the subscription or the owned partitions changed. */
    void rejoin() {
        rejoin = true;
        advance();
    }

    /** Handles an error for a member that is not in generation {@code in}. */
    void fenced(GroupGeneration in, ErrorCode error) {
        if (generation.equals(in) && state != MemberState.LEAVING && state != MemberState.STOPPED) {
            generation = error == ErrorCode.UNKNOWN_MEMBER_ID ? GroupGeneration.NONE : generation.left();
            round++;
            heartbeat.stop();
            if (state != MemberState.UNJOINED) {
                become(MemberState.UNJOINED);
            }
            owner.onFenced();
            advance();
        }
    }

    /** Leaves the group. A static member sends no LeaveGroup, since it may come back (KIP-345). */
    void leave() {
        ClientChannel channel = lookup.channel();
        boolean known = !generation.memberId().isEmpty() && settings.instanceId() == null;
        quiet();
        if (channel != null && known) {
            become(MemberState.LEAVING);
            boolean sent = channel.send(Api.LEAVE_GROUP,
                    requests.leave(generation, channel.version(Api.LEAVE_GROUP)), new LeaveReceiver());
            if (sent) {
                return;
            }
        }
        stop(ErrorCode.NONE);
    }

    /** Stops without a request to the coordinator. */
    void abandon() {
        quiet();
        lookup.stop();
        if (state != MemberState.STOPPED) {
            become(MemberState.STOPPED);
        }
    }

    private void quiet() {
        round++;
        heartbeat.stop();
        retry.stop();
    }

    private void stop(ErrorCode why) {
        abandon();
        generation = generation.left();
        owner.onStopped(why);
    }

    private void become(MemberState next) {
        Invariant.check(state.next().contains(next), "client-member-state",
                "group member changed from " + state + " to " + next);
        state = next;
    }

    private void retryLater() {
        round++;
        become(MemberState.UNJOINED);
        retry.startIn(backoffNanos);
    }

    private void join() {
        ClientChannel channel = requireNonNull(lookup.channel());
        rejoin = false;
        round++;
        become(MemberState.JOINING);
        heartbeat.stop();
        boolean sent = channel.send(Api.JOIN_GROUP, requests.join(generation, owner.onJoin()),
                Nanos.ofMillis(settings.rebalanceTimeoutMs()), new JoinReceiver(round));
        if (!sent) {
            retryLater();
        }
    }

    private void joined(JoinGroupResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                generation = new GroupGeneration(response.generationId(), response.memberId());
                protocolName = response.protocolName();
                become(MemberState.SYNCING);
                sync(response);
            }
            case MEMBER_ID_REQUIRED -> {
                generation = new GroupGeneration(GroupGeneration.NO_GENERATION, response.memberId());
                become(MemberState.UNJOINED);
                advance();
            }
            default -> failed(error);
        }
    }

    private void sync(JoinGroupResponse response) {
        SortedMap<String, BufferSlice> assignments = new TreeMap<>();
        if (response.leader().equals(generation.memberId()) && !response.skipAssignment()) {
            SortedMap<String, ConsumerProtocol.Subscription> members = new TreeMap<>();
            response.members().forEach(member -> members.put(member.memberId(),
                    ConsumerProtocol.subscription(member.metadata())));
            assignments.putAll(owner.onLead(members));
        }
        ClientChannel channel = lookup.channel();
        boolean sent = channel != null && channel.send(Api.SYNC_GROUP,
                requests.sync(generation, protocolName, assignments, channel.version(Api.SYNC_GROUP)),
                Nanos.ofMillis(settings.rebalanceTimeoutMs()), new SyncReceiver(round));
        if (!sent) {
            retryLater();
        }
    }

    private void synced(SyncGroupResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            failed(error);
            return;
        }
        SortedSet<TopicPartition> assigned = ConsumerProtocol.assignment(response.assignment());
        become(MemberState.STABLE);
        heartbeat.startIn(Nanos.ofMillis(settings.heartbeatIntervalMs()));
        owner.onAssigned(assigned);
        advance();
    }

    /** Handles an error of JoinGroup or SyncGroup. */
    private void failed(ErrorCode error) {
        switch (error) {
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> fenced(generation, error);
            case REBALANCE_IN_PROGRESS -> {
                round++;
                become(MemberState.UNJOINED);
                advance();
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> {
                lookup.invalidate();
                retryLater();
            }
            default -> {
                if (error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
                    retryLater();
                } else {
                    stop(error);
                }
            }
        }
    }

    private void sendHeartbeat() {
        boolean due = generation.known() && (state == MemberState.STABLE || state == MemberState.UNJOINED
                || state == MemberState.PREPARING);
        if (!due) {
            return;
        }
        heartbeat.startIn(Nanos.ofMillis(settings.heartbeatIntervalMs()));
        ClientChannel channel = lookup.channel();
        if (!isHeartbeatInFlight && channel != null) {
            isHeartbeatInFlight =
                    channel.send(Api.HEARTBEAT, requests.heartbeat(generation), new HeartbeatReceiver(generation));
        }
    }

    private void onHeartbeatResponse(GroupGeneration in, ErrorCode error) {
        switch (error) {
            case NONE -> {
                // The next heartbeat is due after a whole interval.
            }
            case REBALANCE_IN_PROGRESS -> {
                if (generation.equals(in)) {
                    rejoin();
                }
            }
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> fenced(in, error);
            case FENCED_INSTANCE_ID, GROUP_AUTHORIZATION_FAILED -> stop(error);
            default -> lookup.invalidate();
        }
    }

    /** Callbacks of the search for the coordinator. */
    private final class Found implements CoordinatorLookup.Listener {
        @Override
        public void onProgress() {
            advance();
            owner.onCoordinator();
        }

        @Override
        public void onRejected(ErrorCode error) {
            if (state != MemberState.LEAVING && state != MemberState.STOPPED) {
                stop(error);
            }
        }
    }

    /** Handles the JoinGroup response. */
    private final class JoinReceiver implements ResponseHandler {
        private final long askedIn;

        private JoinReceiver(long askedIn) {
            this.askedIn = askedIn;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            JoinGroupResponse response = JoinGroupResponse.read(body, version);
            if (askedIn == round) {
                joined(response);
            }
        }

        @Override
        public void onLost(CloseReason why) {
            lookup.invalidate();
            if (askedIn == round) {
                retryLater();
            }
        }
    }

    /** Handles the SyncGroup response. */
    private final class SyncReceiver implements ResponseHandler {
        private final long askedIn;

        private SyncReceiver(long askedIn) {
            this.askedIn = askedIn;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            SyncGroupResponse response = SyncGroupResponse.read(body, version);
            if (askedIn == round) {
                synced(response);
            }
        }

        @Override
        public void onLost(CloseReason why) {
            lookup.invalidate();
            if (askedIn == round) {
                retryLater();
            }
        }
    }

    /** Handles the Heartbeat response. */
    private final class HeartbeatReceiver implements ResponseHandler {
        private final GroupGeneration sentIn;

        private HeartbeatReceiver(GroupGeneration sentIn) {
            this.sentIn = sentIn;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            ErrorCode error = ErrorCode.forCode(HeartbeatResponse.read(body, version).errorCode());
            isHeartbeatInFlight = false;
            if (state != MemberState.LEAVING && state != MemberState.STOPPED) {
                onHeartbeatResponse(sentIn, error);
            }
        }

        @Override
        public void onLost(CloseReason why) {
            isHeartbeatInFlight = false;
            lookup.invalidate();
        }
    }

    /** Handles the LeaveGroup response. The member stops even after an error. */
    private final class LeaveReceiver implements ResponseHandler {
        @Override
        public void onResponse(WireReader body, short version) {
            LeaveGroupResponse.read(body, version);
            finish();
        }

        @Override
        public void onLost(CloseReason why) {
            finish();
        }

        private void finish() {
            if (state == MemberState.LEAVING) {
                stop(ErrorCode.NONE);
            }
        }
    }
}
