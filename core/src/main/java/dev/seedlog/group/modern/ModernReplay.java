package dev.seedlog.group.modern;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.group.Group;
import dev.seedlog.group.GroupStore;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Base class for rebuilding consumer, share or streams groups from log records. Because the log is compacted, any
 * record may be the first to mention its group or member, and a tombstone may have nothing to delete. In all methods, a
 * null value represents a tombstone.
 *
 * @param <G> the group class
 */
public abstract class ModernReplay<K extends Comparable<K>, M extends MemberMetadata, G extends ModernGroup<K, M>> {

    private final GroupStore groups;
    private final Class<G> type;
    private final M unknownMetadata;

    /** {@code unknownMetadata} stands for the metadata of a member until its record is applied. */
    protected ModernReplay(GroupStore groups, Class<G> type, M unknownMetadata) {
        this.groups = groups;
        this.type = type;
        this.unknownMetadata = unknownMetadata;
    }

    protected abstract G create(String groupId);

    protected abstract G copy(G group);

    /** Changes a group. A value replaces a group of another type, such as the one that earlier offsets have created. */
    protected final void change(String groupId, boolean isTombstone, Consumer<G> change) {
        Group known = groups.find(groupId);
        if (type.isInstance(known) || !isTombstone) {
            G group = type.isInstance(known) ? copy(type.cast(known)) : create(groupId);
            change.accept(group);
            groups.put(group);
        }
    }

    protected final void delete(String groupId) {
        if (type.isInstance(groups.find(groupId))) {
            groups.remove(groupId);
        }
    }

    protected final void setTargetEpoch(String groupId, @Nullable TargetEpoch value) {
        change(groupId, value == null, group -> group.setTargetEpoch(requireNonNullElse(value, TargetEpoch.INITIAL)));
    }

    protected final void setMetadata(String groupId, String memberId, @Nullable M value) {
        change(groupId, value == null, group -> {
            if (value == null) {
                group.remove(memberId);
            } else {
                group.put(member(group, memberId).withMetadata(group.share(value)));
            }
        });
    }

    protected final void setTarget(String groupId, String memberId, @Nullable Assignment<K> value) {
        changeMember(groupId, memberId, value == null,
                member -> member.withTarget(value == null ? Assignment.empty() : value));
    }

    protected final void setCurrent(String groupId, String memberId, @Nullable CurrentAssignment<K> value) {
        changeMember(groupId, memberId, value == null,
                member -> member.withCurrent(value == null ? CurrentAssignment.none() : value));
    }

    private void changeMember(String groupId, String memberId, boolean isTombstone,
            UnaryOperator<ModernMember<K, M>> change) {
        change(groupId, isTombstone, group -> {
            if (!isTombstone || group.member(memberId) != null) {
                group.put(change.apply(member(group, memberId)));
            }
        });
    }

    private ModernMember<K, M> member(G group, String memberId) {
        ModernMember<K, M> known = group.member(memberId);
        return known != null ? known : ModernMember.of(memberId, unknownMetadata);
    }
}
