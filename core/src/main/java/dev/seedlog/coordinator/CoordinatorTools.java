package dev.seedlog.coordinator;

import dev.seedlog.env.Clock;
import dev.seedlog.env.Faults;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.Timers;
import dev.seedlog.record.Codecs;

/**
 * The objects that the coordinators of a shard share.
 *
 * @param clock the shard's clocks
 * @param timers the shard's timers
 * @param faults rare paths that the simulator forces
 * @param failures the unexpected exceptions in decisions
 * @param codecs the shard's codecs
 * @param logs the settings for partitions
 */
public record CoordinatorTools(Clock clock, Timers timers, Faults faults, RequestFailures failures, Codecs codecs,
        CoordinatorLogSettings logs) {
}
