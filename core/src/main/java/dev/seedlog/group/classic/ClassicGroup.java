package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A group of the classic protocol: its members, its generation and its state. {@link Rebalance} changes it. */
final class ClassicGroup implements Group {

    private static final String CONSUMER = "consumer";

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
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> memberIdByInstance = new LinkedHashMap<>();
    private final Set<String> pendingMembers = new LinkedHashSet<>();
    private InitialDelay initialDelay = InitialDelay.NONE;
    private RebalanceReasons reasons = RebalanceReasons.NONE;
    /** The size of the group in its last record. */
    private long recordedSizeBytes;

    ClassicGroup(String id, long nowMs) {
        this.id = id;
        this.stateSinceMs = nowMs;
    }

    /** The {@link #sizeBytes()} of a new group. The store of offsets has another copy of its id. */
    static long emptySizeBytes(String groupId) {
        return OVERHEAD_BYTES + 2 * StateBudget.sizeBytes(groupId);
    }

    /**
     * An estimate of the heap that the group takes, without its offsets. A group that has shrunk in a rebalance counts
     * with its last record, because the next coordinator loads that one.
     */
    long sizeBytes() {
        long sizeBytes = sizeWithoutPendingMembersBytes();
        for (String memberId : pendingMembers) {
            sizeBytes += PENDING_MEMBER_OVERHEAD_BYTES + StateBudget.sizeBytes(memberId);
        }
        return Math.max(sizeBytes, recordedSizeBytes);
    }

    private long sizeWithoutPendingMembersBytes() {
        long sizeBytes = emptySizeBytes(id) + StateBudget.sizeBytes(protocolType);
        for (Member member : members.values()) {
            sizeBytes += member.sizeBytes();
        }
        return sizeBytes;
    }

    /** An independent copy to decide on. */
    ClassicGroup copy() {
        ClassicGroup copy = new ClassicGroup(id, stateSinceMs);
        copy.state = state;
        copy.generation = generation;
        copy.protocolType = protocolType;
        copy.protocol = protocol;
        copy.leaderId = leaderId;
        members.forEach((memberId, member) -> copy.members.put(memberId, member.copy()));
        copy.memberIdByInstance.putAll(memberIdByInstance);
        copy.pendingMembers.addAll(pendingMembers);
        copy.initialDelay = initialDelay;
        copy.reasons = reasons;
        copy.recordedSizeBytes = recordedSizeBytes;
        return copy;
    }

    @Override
    public String id() {
        return id;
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
        return CONSUMER.equals(protocolType);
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

    void clearReasons() {
        reasons = RebalanceReasons.NONE;
    }

    Collection<Member> members() {
        return members.values();
    }

    @Nullable Member member(String memberId) {
        return members.get(memberId);
    }

    /** The member with this {@code group.instance.id}. */
    @Nullable Member staticMember(@Nullable String instanceId) {
        String memberId = instanceId == null ? null : memberIdByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    int size() {
        return members.size();
    }

    /** The number of members with a waiting JoinGroup. */
    int joined() {
        int joined = 0;
        for (Member member : members.values()) {
            joined += member.isJoining() ? 1 : 0;
        }
        return joined;
    }

    /** Whether every member has sent SyncGroup in this generation. */
    boolean allSynced() {
        for (Member member : members.values()) {
            if (!member.synced()) {
                return false;
            }
        }
        return true;
    }

    /** Whether all members have joined, including those that only have a member id. */
    boolean allJoined() {
        return pendingMembers.isEmpty() && joined() == members.size();
    }

    /** The ids of members that have not joined with them yet (KIP-394). */
    Set<String> pendingMembers() {
        return pendingMembers;
    }

    void add(Member member, @Nullable String memberProtocolType) {
        if (members.isEmpty()) {
            protocolType = memberProtocolType;
        }
        members.put(member.id(), member);
        if (member.instanceId() != null) {
            memberIdByInstance.put(member.instanceId(), member.id());
        }
        if (leaderId == null) {
            leaderId = member.id();
        }
    }

    void remove(Member member) {
        members.remove(member.id());
        if (member.instanceId() != null) {
            memberIdByInstance.remove(member.instanceId(), member.id());
        }
        if (isLeader(member)) {
            leaderId = members.isEmpty() ? null : members.keySet().iterator().next();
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
        Member leader = leaderId == null ? null : members.get(leaderId);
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
            members.values().forEach(Member::generationBegins);
        }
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
                && protocols.stream().anyMatch(each -> knownToAll(each.name()));
    }

    /** The protocol that all members support and most prefer. */
    @Nullable String preferredProtocol() {
        Set<String> common = new TreeSet<>();
        members.values().stream().limit(1).flatMap(member -> member.protocols().stream()).map(Protocol::name)
                .filter(this::knownToAll).forEach(common::add);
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
    public GroupRecord toTombstone() {
        return new GroupRecord(CoordinatorRecordType.GROUP_METADATA, key(), null);
    }

    /**
     * Applies a record. Existing members keep their other protocols, since the record only contains the selected one.
     */
    void install(GroupMetadataValue value) {
        generation = value.generation();
        protocolType = value.protocolType().isEmpty() ? null : value.protocolType();
        protocol = value.protocol();
        stateSinceMs = value.currentStateTimestamp();
        Map<String, Member> known = new LinkedHashMap<>(members);
        members.clear();
        memberIdByInstance.clear();
        leaderId = null;
        for (GroupMetadataValue.MemberMetadata kept : value.members()) {
            Member member = known.remove(kept.memberId());
            if (member == null) {
                member = new Member(kept.memberId(), kept.groupInstanceId(),
                        new ClientIdentity(kept.clientId(), kept.clientHost()));
            }
            // Version 0 of the value has a single timeout.
            int rebalanceTimeoutMs = kept.rebalanceTimeout() < 0 ? kept.sessionTimeout() : kept.rebalanceTimeout();
            if (!member.hasMetadata(protocol, kept.subscription()) || member.sessionTimeoutMs() != kept.sessionTimeout()
                    || member.rebalanceTimeoutMs() != rebalanceTimeoutMs) {
                member.update(rebalanceTimeoutMs, kept.sessionTimeout(),
                        List.of(new Protocol(protocol == null ? "" : protocol, owned(kept.subscription()))));
            }
            member.assign(owned(kept.assignment()));
            add(member, protocolType);
        }
        leaderId = value.leader();
        state = members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
        recordedSizeBytes = sizeWithoutPendingMembersBytes();
    }

    /** A copy that does not depend on the receive buffer. */
    static BufferSlice owned(@Nullable BufferSlice bytes) {
        return bytes == null || bytes.lengthBytes() == 0 ? BufferSlice.EMPTY : BufferSlice.of(bytes.toByteArray());
    }

    private GroupMetadataKey key() {
        return GroupMetadataKey.builder().group(id).build();
    }

    private boolean knownToAll(String name) {
        for (Member member : members.values()) {
            if (!member.supports(name)) {
                return false;
            }
        }
        return true;
    }
}
