package dev.seedlog.group.modern;

import org.jspecify.annotations.Nullable;

/** The metadata that a member has reported about itself. Each group type adds its own fields. */
public interface MemberMetadata {

    /** The {@code group.instance.id} of a static member. */
    @Nullable String instanceId();

    /** The time that the member has to revoke partitions. */
    int rebalanceTimeoutMs();

    /** An estimate of the heap that these values take. */
    long sizeBytes();

    /** Whether the member uses the classic protocol, and so knows only its errors. */
    default boolean isClassic() {
        return false;
    }
}
