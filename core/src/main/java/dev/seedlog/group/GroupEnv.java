package dev.seedlog.group;

import dev.seedlog.env.Probes;
import dev.seedlog.env.RandomSource;

/**
 * The part of a shard's environment that groups use. Their time comes with each decision.
 *
 * @param random generates member ids
 * @param probes gets the rebalances
 * @param topics follows the metadata of the shard
 * @param settings the settings that can change while the node runs
 */
public record GroupEnv(RandomSource random, Probes probes, TopicTracker topics, DynamicGroupConfig settings) {
}
