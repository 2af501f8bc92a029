package dev.seedlog.coordinator;

import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.record.Codecs;

/**
 * The facilities of a shard that its coordinators use.
 *
 * @param scans limits the loading work in each event loop iteration, separately from client requests
 * @param failures receives the unexpected exceptions of commands
 */
public record CoordinatorShard(ShardEnv env, Codecs codecs, ScanBudget scans, RequestFailures failures) {
}
