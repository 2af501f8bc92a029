/**
 * Tiered storage (KIP-405): leaders upload closed segments to an object store, replicas delete their local copies, and
 * consumers read both tiers. The objects and their formats are in {@code tier.bucket}.
 *
 * <p>{@link dev.seedlog.tier.TieredStorage} gives each tiered log a {@code PartitionTier}. These rules keep it whole:
 * <ul>
 * <li>Nothing is written or deleted before the {@code StoreCheck} has shown that the store is this cluster's own.
 * <li>Only the {@code ManifestOwner} changes what the store has of the log, and where the log starts.
 * <li>{@code LocalRetention} deletes a segment only if the manifest lists the same records in verified objects.
 * <li>{@code ObjectSweep} deletes an object only for a {@link dev.seedlog.tier.DeletionReason}.
 * <li>A replica that may have lost records leads only after its {@code LeaderCatchUp}.
 * </ul>
 *
 * <p>Produce, replication and local fetches otherwise wait for nothing here.
 */
@NullMarked
package dev.seedlog.tier;

import org.jspecify.annotations.NullMarked;
