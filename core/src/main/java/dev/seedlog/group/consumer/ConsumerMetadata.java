package dev.seedlog.group.consumer;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.MemberMetadata;
import dev.seedlog.machine.StateBudget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a consumer group member has reported, such as its subscription and rack.
 *
 * @param assignor the member's preferred assignor, if any
 * @param classic null unless the member uses the classic protocol
 */
record ConsumerMetadata(@Nullable String instanceId, @Nullable String rack, ClientIdentity client,
        Subscription subscription, int rebalanceTimeoutMs, @Nullable String assignor, @Nullable Classic classic)
        implements MemberMetadata {

    /** The values of a member before its first request, or before its record is loaded. */
    static final ConsumerMetadata NONE =
            new ConsumerMetadata(null, null, new ClientIdentity("", ""), Subscription.NONE, -1, null, null);

    /**
     * The session timeout and protocols from a classic member's latest JoinGroup request.
     *
     * @param protocols most preferred first
     */
    record Classic(int sessionTimeoutMs, List<Protocol> protocols) {
    }

    ConsumerMetadata with(Subscription other) {
        return new ConsumerMetadata(instanceId, rack, client, other, rebalanceTimeoutMs, assignor, classic);
    }

    @Override
    public boolean isClassic() {
        return classic != null;
    }

    /** The group counts the subscription. */
    @Override
    public long sizeBytes() {
        return StateBudget.sizeBytes(instanceId) + StateBudget.sizeBytes(rack) + StateBudget.sizeBytes(client.id())
                + StateBudget.sizeBytes(assignor) + (classic == null ? 0 : Protocol.sizeBytes(classic.protocols));
    }
}
