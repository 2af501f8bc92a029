package dev.seedlog.group.share;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.modern.MemberMetadata;
import dev.seedlog.machine.StateBudget;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a share group member has reported about itself.
 *
 * @param topics the subscribed topics, sorted and distinct
 */
record ShareMetadata(@Nullable String rack, ClientIdentity client, List<String> topics) implements MemberMetadata {

    /** The values of a member before its first request, or before its record is loaded. */
    static final ShareMetadata NONE = new ShareMetadata(null, new ClientIdentity("", ""), List.of());

    /** A name has an entry in the group's counts too. */
    private static final int TOPIC_OVERHEAD_BYTES = 48;

    static List<String> sorted(List<String> topics) {
        return topics.stream().sorted().distinct().toList();
    }

    boolean subscribesTo(String topic) {
        return Collections.binarySearch(topics, topic) >= 0;
    }

    @Override
    public @Nullable String instanceId() {
        return null;
    }

    @Override
    public int rebalanceTimeoutMs() {
        return 0;
    }

    @Override
    public long sizeBytes() {
        return StateBudget.sizeBytes(rack) + StateBudget.sizeBytes(client.id())
                + topics.stream().mapToLong(topic -> TOPIC_OVERHEAD_BYTES + StateBudget.sizeBytes(topic)).sum();
    }
}
