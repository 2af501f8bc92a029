package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The groups of a coordinator, by id. */
final class GroupStore {

    private final Map<String, ClassicGroup> byId = new LinkedHashMap<>();
    private final EntrySizes sizes;

    GroupStore(EntrySizes sizes) {
        this.sizes = sizes;
    }

    /** The group. */
    @Nullable ClassicGroup find(String groupId) {
        return byId.get(groupId);
    }

    /**
     * A copy of a group to decide on. It replaces the group when the decision is appended. Null if the group does not
     * exist.
     */
    @Nullable ClassicGroup draft(String groupId, DecisionBuilder<GroupRecord> decision) {
        ClassicGroup group = byId.get(groupId);
        return group == null ? null : replaceIfAccepted(group.copy(), decision);
    }

    /** Like {@link #draft}, but creates a missing group. */
    ClassicGroup draftOrNew(String groupId, DecisionBuilder<GroupRecord> decision) {
        ClassicGroup draft = draft(groupId, decision);
        return draft != null ? draft
                : replaceIfAccepted(new ClassicGroup(groupId, decision.at().epochMillis()), decision);
    }

    private ClassicGroup replaceIfAccepted(ClassicGroup draft, DecisionBuilder<GroupRecord> decision) {
        decision.change(() -> Growth.between(draft.id(), sizeBytes(byId.get(draft.id())), draft.sizeBytes()),
                () -> put(draft));
        return draft;
    }

    private void put(ClassicGroup group) {
        sizes.add(group.id(), group.sizeBytes() - sizeBytes(byId.put(group.id(), group)));
    }

    private static long sizeBytes(@Nullable ClassicGroup group) {
        return group == null ? 0 : group.sizeBytes();
    }

    /** Applies the record of a group. */
    void install(String groupId, GroupMetadataValue value) {
        ClassicGroup group = findOrCreate(groupId, value.currentStateTimestamp());
        long beforeBytes = group.sizeBytes();
        group.install(value);
        sizes.add(groupId, group.sizeBytes() - beforeBytes);
    }

    ClassicGroup findOrCreate(String groupId, long nowMs) {
        if (!byId.containsKey(groupId)) {
            put(new ClassicGroup(groupId, nowMs));
        }
        return requireNonNull(byId.get(groupId));
    }

    /** Removes and returns a group, or returns null. */
    @Nullable ClassicGroup remove(String groupId) {
        sizes.add(groupId, -sizeBytes(byId.get(groupId)));
        return byId.remove(groupId);
    }

    Collection<ClassicGroup> all() {
        return byId.values();
    }

    void clear() {
        byId.clear();
    }

    /**
     * The member in a request.
     *
     * @throws RejectedException if it does not exist, or if another member has its instance id
     */
    Member require(String groupId, String memberId, @Nullable String instanceId) {
        ClassicGroup group = byId.get(groupId);
        if (group == null) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        return require(group, memberId, instanceId);
    }

    /** Like {@link #require(String, String, String)}, for an existing group. */
    Member require(ClassicGroup group, String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            Member staticMember = group.staticMember(instanceId);
            if (staticMember == null) {
                throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
            }
            if (!staticMember.id().equals(memberId)) {
                throw new RejectedException(ErrorCode.FENCED_INSTANCE_ID, null);
            }
            return staticMember;
        }
        Member member = group.member(memberId);
        if (member == null) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        return member;
    }
}
