/**
 * Restores a log's corrupt or missing ranges in place, from the leader's batches. Start with {@link
 * dev.seedlog.log.repair.RangeRepair}.
 */
@NullMarked
package dev.seedlog.log.repair;

import org.jspecify.annotations.NullMarked;
