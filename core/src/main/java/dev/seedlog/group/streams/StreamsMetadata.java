package dev.seedlog.group.streams;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.modern.MemberMetadata;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a streams group member has reported about itself. Lists are kept in their log record format.
 *
 * @param processId identifies the application instance; all threads in an instance share this id and a state directory
 * @param endpoint the address for interactive queries, if any
 * @param tags sorted by key
 */
record StreamsMetadata(@Nullable String instanceId, @Nullable String rack, ClientIdentity client,
        int rebalanceTimeoutMs, int topologyEpoch, String processId,
        StreamsGroupMemberMetadataValue.@Nullable Endpoint endpoint,
        List<StreamsGroupMemberMetadataValue.KeyValue> tags) implements MemberMetadata {

    /** The values of a member before its first request, or before its record is loaded. */
    static final StreamsMetadata NONE =
            new StreamsMetadata(null, null, new ClientIdentity("", ""), -1, -1, "", null, List.of());

    private static final int ENTRY_BYTES = 48;

    @Override
    public long sizeBytes() {
        long sizeBytes = StateBudget.sizeBytes(instanceId) + StateBudget.sizeBytes(rack)
                + StateBudget.sizeBytes(client.id()) + StateBudget.sizeBytes(processId)
                + (endpoint == null ? 0 : ENTRY_BYTES + StateBudget.sizeBytes(endpoint.host()));
        for (StreamsGroupMemberMetadataValue.KeyValue tag : tags) {
            sizeBytes += ENTRY_BYTES + StateBudget.sizeBytes(tag.key()) + StateBudget.sizeBytes(tag.value());
        }
        return sizeBytes;
    }
}
