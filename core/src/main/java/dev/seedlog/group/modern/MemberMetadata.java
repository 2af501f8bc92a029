package dev.seedlog.group.modern;

import org.jspecify.annotations.Nullable;

/** The values that a member has sent about itself. Each type of groups adds its own. */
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
