package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.RebalanceReasons;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * The state of a classic protocol group, including its members and generation. Coordinator operations modify a
 * {@link #copy}, never the stored group.
 */
final class ClassicGroup implements Group {

    static final String TYPE_NAME = "classic";

    static final int NO_GENERATION = 0;
    private static final int OVERHEAD_BYTES = 512;
    /** A pending member has a timer. */
    private static final int PENDING_MEMBER_OVERHEAD_BYTES = 256;

    private final String id;
    private GroupState state = GroupState.EMPTY;
    private long stateSinceMs;
    private int generation = NO_GENERATION;
    private @Nullable String protocolType;
    private @Nullable String protocol;
    private @Nullable String leaderId;
    private Members members = new Members();
    private TreePSet<String> pendingMembers = TreePSet.empty();
    private long pendingSizeBytes;
    private InitialDelay initialDelay = InitialDelay.NONE;
    private RebalanceReasons reasons = RebalanceReasons.NONE;
    /** The size of the group in its last record. */
    private long recordedSizeBytes;

    ClassicGroup(String id, long nowMs) {
        this.id = id;
        this.stateSinceMs = nowMs;
    }

    /**
     * The group in a member's request.
     *
     * @throws RejectedException with UNKNOWN_MEMBER_ID if it does not exist
     */
    static ClassicGroup require(GroupStore groups, String groupId) {
        if (groups.find(groupId) instanceof ClassicGroup group) {
            return group;
        }
        throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
    }

    /** A group that has shrunk in a rebalance counts with its last record, because the next coordinator loads that. */
    @Override
    public long sizeBytes() {
        return Math.max(sizeWithoutPendingMembersBytes() + pendingSizeBytes, recordedSizeBytes);
    }

    /** Counts the group id twice, because the offset store keeps its own copy. */
    private long sizeWithoutPendingMembersBytes() {
        return OVERHEAD_BYTES + 2 * StateBudget.sizeBytes(id) + StateBudget.sizeBytes(protocolType)
                + members.sizeBytes();
    }

    /** An independent copy to decide on, in constant time. */
    ClassicGroup copy() {
        ClassicGroup copy = new ClassicGroup(id, stateSinceMs);
        copy.state = state;
        copy.generation = generation;
        copy.protocolType = protocolType;
        copy.protocol = protocol;
        copy.leaderId = leaderId;
        copy.members = members.copy();
        copy.pendingMembers = pendingMembers;
        copy.pendingSizeBytes = pendingSizeBytes;
        copy.initialDelay = initialDelay;
        copy.reasons = reasons;
        copy.recordedSizeBytes = recordedSizeBytes;
        return copy;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public String stateName() {
        return state.text();
    }

    GroupState state() {
        return state;
    }

    boolean is(GroupState other) {
        return state == other;
    }

    @Override
    public long stateSinceMs() {
        return stateSinceMs;
    }

    void become(GroupState next, long nowMs) {
        Invariant.check(state.canBecome(next), "group-state", "group " + id + " goes from " + state + " to " + next);
        state = next;
        stateSinceMs = nowMs;
    }

    int generation() {
        return generation;
    }

    @Override
    public @Nullable String protocolType() {
        return protocolType;
    }

    @Override
    public boolean isEmpty() {
        return state == GroupState.EMPTY;
    }

    @Override
    public boolean hasPendingMembers() {
        return !pendingMembers.isEmpty();
    }

    @Override
    public boolean isConsumerGroup() {
        return EmbeddedProtocol.TYPE.equals(protocolType);
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return state == GroupState.STABLE && subscribedTopics() != null;
    }

    @Override
    public Predicate<String> subscription() {
        SortedSet<String> topics = subscribedTopics();
        return topic -> topics == null ? isConsumerGroup() : topics.contains(topic);
    }

    private @Nullable SortedSet<String> subscribedTopics() {
        boolean isKnown = isConsumerGroup() && (members.isEmpty() || protocol != null);
        return isKnown ? Subscriptions.topics(protocol, members.values()) : null;
    }

    /** The assignor of this generation. */
    @Nullable String protocol() {
        return protocol;
    }

    /** The member that computes the assignment. */
    @Nullable String leaderId() {
        return leaderId;
    }

    boolean isLeader(Member member) {
        return member.id().equals(leaderId);
    }

    /** The initial delay of an empty group. */
    InitialDelay initialDelay() {
        return initialDelay;
    }

    void initialDelay(InitialDelay delay) {
        initialDelay = delay;
    }

    /** The changes that led to the current rebalance, for the log. */
    RebalanceReasons reasons() {
        return reasons;
    }

    void addReason(String reason) {
        reasons = reasons.and(reason);
    }

    void setReasons(RebalanceReasons reasons) {
        this.reasons = reasons;
    }

    Collection<Member> members() {
        return members.values();
    }

    @Nullable Member member(String memberId) {
        return members.get(memberId);
    }

    /** The member with this {@code group.instance.id}. */
    @Nullable Member staticMember(@Nullable String instanceId) {
        return members.ofInstance(instanceId);
    }

    /**
     * The member in a request.
     *
     * @throws RejectedException if it does not exist, or if another member has its instance id
     */
    Member requireMember(String memberId, @Nullable String instanceId) {
        Member member = instanceId == null ? member(memberId) : staticMember(instanceId);
        if (member == null) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        if (!member.id().equals(memberId)) {
            throw new RejectedException(ErrorCode.FENCED_INSTANCE_ID, null);
        }
        return member;
    }

    int size() {
        return members.size();
    }

    /** The number of members with a waiting JoinGroup. */
    int joined() {
        return members.joining();
    }

    /** Whether every member has sent SyncGroup in this generation. */
    boolean allSynced() {
        return members.areAllSynced();
    }

    /** Whether all members have joined, including those that only have a member id. */
    boolean allJoined() {
        return pendingMembers.isEmpty() && joined() == members.size();
    }

    /** The ids of members that have not joined with them yet (KIP-394). */
    Set<String> pendingMembers() {
        return pendingMembers;
    }

    void addPendingMember(String memberId) {
        setPendingMembers(pendingMembers.plus(memberId), memberId);
    }

    void removePendingMember(String memberId) {
        setPendingMembers(pendingMembers.minus(memberId), memberId);
    }

    private void setPendingMembers(TreePSet<String> next, String changedId) {
        pendingSizeBytes +=
                (next.size() - pendingMembers.size())
                        * (PENDING_MEMBER_OVERHEAD_BYTES + StateBudget.sizeBytes(changedId));
        pendingMembers = next;
    }

    /** Replaces a member by a changed version of it. */
    void update(Member member) {
        members.put(member);
    }

    void add(Member member, @Nullable String memberProtocolType) {
        if (members.isEmpty()) {
            protocolType = memberProtocolType;
        }
        members.put(member);
        if (leaderId == null) {
            leaderId = member.id();
        }
    }

    void remove(Member member) {
        members.remove(member.id());
        if (isLeader(member)) {
            leaderId = members.isEmpty() ? null : members.values().iterator().next().id();
        }
    }

    /** Replaces a static member that has restarted with a new member id. */
    void replace(Member old, Member successor) {
        boolean led = isLeader(old);
        remove(old);
        add(successor, protocolType);
        if (led) {
            leaderId = successor.id();
        }
    }

    /**
     * Keeps the leader if it has joined again; otherwise elects the first member that has joined.
     *
     * @return false if no member has joined
     */
    boolean electJoinedLeader() {
        Member leader = members.get(leaderId);
        if (leader != null && leader.isJoining()) {
            return true;
        }
        for (Member member : members.values()) {
            if (member.isJoining()) {
                leaderId = member.id();
                return true;
            }
        }
        return false;
    }

    /** Starts a generation with the current members. */
    void nextGeneration(long nowMs) {
        generation++;
        if (members.isEmpty()) {
            protocol = null;
            leaderId = null;
            become(GroupState.EMPTY, nowMs);
        } else {
            protocol = preferredProtocol();
            become(GroupState.COMPLETING_REBALANCE, nowMs);
            members.values().forEach(member -> update(member.with(Member.Progress.UNSYNCED)));
        }
    }

    /** Continues the generation of a converted group, which no member has led. */
    void resumeWithoutLeader(int lastGeneration, String commonProtocol) {
        generation = lastGeneration;
        protocol = commonProtocol;
        leaderId = null;
    }

    /** Whether a client with these protocols may join. */
    boolean accepts(String joinerProtocolType, List<Protocol> protocols) {
        if (joinerProtocolType.isEmpty() || protocols.isEmpty()) {
            return false;
        }
        if (members.isEmpty()) {
            return true;
        }
        return joinerProtocolType.equals(protocolType)
                && protocols.stream().anyMatch(each -> members.allSupport(each.name()));
    }

    /** The protocol that all members support and most prefer. */
    @Nullable String preferredProtocol() {
        Set<String> common = new TreeSet<>();
        members.values().stream().limit(1).flatMap(member -> member.protocols().stream()).map(Protocol::name)
                .filter(members::allSupport).forEach(common::add);
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (Member member : members.values()) {
            for (Protocol each : member.protocols()) {
                if (common.contains(each.name())) {
                    votes.merge(each.name(), 1, Integer::sum);
                    break;
                }
            }
        }
        String winner = null;
        for (Map.Entry<String, Integer> vote : votes.entrySet()) {
            if (winner == null || vote.getValue() > requireNonNull(votes.get(winner))) {
                winner = vote.getKey();
            }
        }
        return winner;
    }

    /** The longest rebalance timeout of all members. */
    int rebalanceTimeoutMs() {
        // At least 1, because a timer without a delay would expire again and again.
        int longest = 1;
        for (Member member : members.values()) {
            longest = Math.max(longest, member.rebalanceTimeoutMs());
        }
        return longest;
    }

    /** The record of the group with these assignments. */
    GroupRecord toRecord(Map<String, BufferSlice> assignments, long nowMs) {
        List<GroupMetadataValue.MemberMetadata> kept = new ArrayList<>(members.size());
        for (Member member : members.values()) {
            kept.add(GroupMetadataValue.MemberMetadata.builder().memberId(member.id())
                    .groupInstanceId(member.instanceId()).clientId(member.client().id())
                    .clientHost(member.client().host()).rebalanceTimeout(member.rebalanceTimeoutMs())
                    .sessionTimeout(member.sessionTimeoutMs()).subscription(member.metadata(protocol))
                    .assignment(assignments.getOrDefault(member.id(), BufferSlice.EMPTY)).build());
        }
        GroupMetadataValue value = GroupMetadataValue.builder().protocolType(protocolType == null ? "" : protocolType)
                .generation(generation).protocol(protocol).leader(leaderId).currentStateTimestamp(nowMs).members(kept)
                .build();
        return new GroupRecord(CoordinatorRecordType.GROUP_METADATA, key(), value);
    }

    @Override
    public List<GroupRecord> tombstones() {
        return List.of(new GroupRecord(CoordinatorRecordType.GROUP_METADATA, key(), null));
    }

    /**
     * Applies a record. Existing members keep their other protocols, since the record only contains the selected one.
     */
    void install(GroupMetadataValue value) {
        generation = value.generation();
        protocolType = value.protocolType().isEmpty() ? null : value.protocolType();
        protocol = value.protocol();
        stateSinceMs = value.currentStateTimestamp();
        Members known = members;
        members = new Members();
        for (GroupMetadataValue.MemberMetadata kept : value.members()) {
            members.put(restore(kept, known.get(kept.memberId())).withAssignment(owned(kept.assignment())));
        }
        leaderId = value.leader();
        state = members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
        recordedSizeBytes = sizeWithoutPendingMembersBytes();
    }

    private Member restore(GroupMetadataValue.MemberMetadata kept, @Nullable Member known) {
        // Version 0 of the value has a single timeout.
        int rebalanceTimeoutMs = kept.rebalanceTimeout() < 0 ? kept.sessionTimeout() : kept.rebalanceTimeout();
        if (known != null && known.hasMetadata(protocol, kept.subscription())
                && known.sessionTimeoutMs() == kept.sessionTimeout()
                && known.rebalanceTimeoutMs() == rebalanceTimeoutMs) {
            return known;
        }
        Member.Settings settings = new Member.Settings(rebalanceTimeoutMs, kept.sessionTimeout(),
                List.of(new Protocol(protocol == null ? "" : protocol, owned(kept.subscription()))));
        return known != null ? known.with(settings) : new Member(kept.memberId(), kept.groupInstanceId(),
                new ClientIdentity(kept.clientId(), kept.clientHost()), settings);
    }

    /** A copy that does not depend on the receive buffer. */
    static BufferSlice owned(@Nullable BufferSlice bytes) {
        return bytes == null || bytes.lengthBytes() == 0 ? BufferSlice.EMPTY : BufferSlice.of(bytes.toByteArray());
    }

    private GroupMetadataKey key() {
        return GroupMetadataKey.builder().group(id).build();
    }

}
