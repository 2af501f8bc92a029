package dev.seedlog.group;

import dev.seedlog.env.Probes;
import dev.seedlog.env.RandomSource;

/**
 * The shard services that the group coordinator depends on. There is no clock here, because each coordinator operation
 * is passed the current time.
 *
 * @param random generates member ids
 * @param probes receives rebalance events
 * @param topics tracks topic metadata changes on the shard
 * @param settings the settings that can change while the node runs
 * @param retention the retention times of topics
 */
public record GroupEnv(RandomSource random, Probes probes, TopicTracker topics, DynamicGroupConfig settings,
        TopicRetention retention) {
}
