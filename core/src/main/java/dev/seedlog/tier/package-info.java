/**
 * Tiered storage (KIP-405): leaders upload closed segments to an object store, replicas delete their local copies, and
 * consumers read both tiers. The objects and their formats are in {@code tier.bucket}.
 *
 * <p>{@link dev.seedlog.tier.TieredStorage} gives each tiered log a {@code PartitionTier}. Three rules keep it whole:
 * <ul>
 * <li>Only the {@code ManifestOwner} changes what the store has of the log, and where the log starts.
 * <li>{@code LocalRetention} deletes a segment only if the manifest lists the same records.
 * <li>{@code ObjectSweep} deletes an object only if no manifest can list it any more.
 * </ul>
 *
 * <p>Produce, replication and local fetches call nothing here that waits for the store.
 */
@NullMarked
package dev.seedlog.tier;

import org.jspecify.annotations.NullMarked;
