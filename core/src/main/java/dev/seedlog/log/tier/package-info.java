/**
 * Connects a local log to tiered storage. {@link dev.seedlog.log.tier.TieredLog} serves reads from both tiers, and
 * {@link dev.seedlog.log.tier.LocalTier} selects the segments to upload or delete.
 */
@NullMarked
package dev.seedlog.log.tier;

import org.jspecify.annotations.NullMarked;
