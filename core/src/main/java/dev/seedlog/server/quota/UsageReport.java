package dev.seedlog.server.quota;

import dev.seedlog.env.ShardMessage;
import java.util.List;

/**
 * Tells the other shards how much quota this shard's clients have used since the last report. Every shard adds the
 * reported usage to its own, so quotas are enforced node-wide.
 */
public record UsageReport(List<Item> items) implements ShardMessage {

    /**
     * The usage of one quota.
     *
     * @param perSecond the quota limit, which the other shards may not know yet
     */
    record Item(UsageId id, double amount, double perSecond) {
    }
}
