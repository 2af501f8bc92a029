package dev.seedlog.group.modern;

/**
 * A member of a {@link ModernGroup}. Its metadata, target assignment and current assignment are stored in separate log
 * records.
 */
public record ModernMember<K extends Comparable<K>, M extends MemberMetadata>(String id, M metadata,
        Assignment<K> target, CurrentAssignment<K> current) {

    /** A member without partitions. */
    public static <K extends Comparable<K>, M extends MemberMetadata> ModernMember<K, M> of(String id, M metadata) {
        return new ModernMember<K, M>(id, metadata, Assignment.empty(), CurrentAssignment.none());
    }

    public ModernMember<K, M> withMetadata(M other) {
        return new ModernMember<>(id, other, target, current);
    }

    public ModernMember<K, M> withTarget(Assignment<K> other) {
        return new ModernMember<>(id, metadata, other, current);
    }

    public ModernMember<K, M> withCurrent(CurrentAssignment<K> other) {
        return new ModernMember<>(id, metadata, target, other);
    }
}
