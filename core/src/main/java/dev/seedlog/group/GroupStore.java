package dev.seedlog.group;

import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListGroupsResponse;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds all groups of one coordinator, by group id. A group id belongs to only one group type at a time. */
public final class GroupStore {

    private final Map<String, Group> byId = new LinkedHashMap<>();
    private final EntrySizes sizes;
    private long appliedEndOffset;

    /** Each change is counted in {@code sizes}. */
    public GroupStore(EntrySizes sizes) {
        this.sizes = sizes;
    }

    public @Nullable Group find(String groupId) {
        return byId.get(groupId);
    }

    /**
     * The group that a request of one type names.
     *
     * @throws RejectedException with GROUP_ID_NOT_FOUND if it does not exist or has another type
     */
    public <G extends Group> G require(String groupId, Class<G> type, String typeName) {
        Group group = byId.get(groupId);
        if (!type.isInstance(group)) {
            throw new RejectedException(ErrorCode.GROUP_ID_NOT_FOUND,
                    "Group " + groupId + (group == null ? " not found." : " is not a " + typeName + " group."));
        }
        return type.cast(group);
    }

    /** All groups, in the order in which they were created. */
    public Collection<Group> all() {
        return byId.values();
    }

    /** The ids of {@link #all} groups. */
    public Collection<String> ids() {
        return byId.keySet();
    }

    /** Adds or replaces a group. It must not change afterwards, because its size is counted now. */
    public void put(Group group) {
        sizes.add(group.id(), group.sizeBytes() - sizeBytes(byId.put(group.id(), group)));
    }

    /** Puts a draft when a decision is appended. The decision may change the draft until then. */
    public <G extends Group> G putIfAccepted(G draft, DecisionBuilder<GroupRecord> decision) {
        decision.change(() -> Growth.between(draft.id(), sizeBytes(byId.get(draft.id())), draft.sizeBytes()),
                () -> put(draft));
        return draft;
    }

    /**
     * Like {@link #putIfAccepted}, for a draft that has the effect of the decision's records already. They are not
     * applied again, so all records of groups in the decision must belong to this one.
     */
    public void putWithRecords(Group draft, DecisionBuilder<GroupRecord> decision) {
        putIfAccepted(draft, decision);
        decision.change(() -> appliedEndOffset = decision.endOffset());
    }

    /** Whether the group of the record at an offset was {@linkplain #putWithRecords stored with its effect}. */
    public boolean isApplied(long offset) {
        return offset < appliedEndOffset;
    }

    public void remove(String groupId) {
        sizes.add(groupId, -sizeBytes(byId.remove(groupId)));
    }

    /** Removes all groups. The caller clears their sizes. */
    public void clear() {
        byId.clear();
        appliedEndOffset = 0;
    }

    /** The groups for ListGroups. */
    public List<ListGroupsResponse.ListedGroup> list(NameFilter states, NameFilter types, Predicate<String> isVisible) {
        return all().stream().filter(group -> types.accepts(group.typeName()) && states.accepts(group.stateName()))
                .filter(group -> isVisible.test(group.id()))
                .map(group -> ListGroupsResponse.ListedGroup.builder().groupId(group.id())
                        .protocolType(Objects.requireNonNullElse(group.protocolType(), ""))
                        .groupState(group.stateName()).groupType(group.typeName()).build())
                .toList();
    }

    private static long sizeBytes(@Nullable Group group) {
        return group == null ? 0 : group.sizeBytes();
    }
}
