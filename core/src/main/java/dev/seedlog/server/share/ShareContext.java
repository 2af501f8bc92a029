package dev.seedlog.server.share;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Timer;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.replica.fetch.PartitionReader;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.ShareStateClient;

/**
 * The shard-level services that share partitions depend on.
 *
 * @param warnings rate-limits the log lines that clients can trigger
 */
record ShareContext(BrokerShard shard, DynamicGroupConfig settings, ShareStateClient states, PartitionReader reader,
        ShareMetrics metrics, RepeatedEvents warnings, DeadLetterScheduler deadLetters,
        DeadLetterSender deadLetterSender) {

    long nowNanos() {
        return shard.env().clock().nanoTime();
    }

    Timer newTimer(String name, Runnable onExpiry) {
        return shard.env().timers().create(name, onExpiry);
    }

    ShareSettings settingsOf(String groupId) {
        return new ShareSettings(shard.metadata(), settings, groupId);
    }

    /** Logs a problem of a share partition. Equal problems of any partitions are counted in one line. */
    void warn(String problem, SharePartition partition) {
        warnings.add(nowNanos(), problem,
                " (group " + partition.key().groupId() + ", partition " + partition.leader().log().partition() + ")");
    }
}
