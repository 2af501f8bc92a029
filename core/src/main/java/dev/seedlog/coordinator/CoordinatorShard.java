package dev.seedlog.coordinator;

import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.record.Codecs;
import dev.seedlog.replica.leader.TurnBudget;

/**
 * The facilities of a shard that its coordinators use.
 *
 * @param turns limits the loading work in each event loop iteration
 * @param failures receives the unexpected exceptions of commands
 */
public record CoordinatorShard(ShardEnv env, Codecs codecs, TurnBudget turns, RequestFailures failures) {
}
