/**
 * Implements tiered storage (KIP-405). Leaders upload closed segments to an object store, replicas delete their local
 * copies, and consumers read from both tiers. Each partition has a manifest in the object store that lists its remote
 * segments. The object layout and formats are defined in {@code tier.bucket}.
 *
 * <p>{@link dev.seedlog.tier.TieredStorage} creates a {@code PartitionTier} for each tiered log. The following rules
 * prevent data loss:
 * <ul>
 * <li>No partition data is written or deleted until {@code ObjectStoreCheck} has confirmed that the object store
 *     belongs to this cluster.
 * <li>While tiered storage is enabled, only {@code ManifestOwner} changes the remote segment list and the log start
 *     offset.
 * <li>{@code LocalRetention} deletes a local segment only if the manifest lists a verified copy of the same records.
 * <li>{@code ObjectSweep} deletes an object only if a {@link dev.seedlog.tier.DeletionReason} applies.
 * <li>A replica that may have lost records starts leading only after {@code LeaderCatchUp} has compared its local log
 *     with the remote log.
 * </ul>
 *
 * <p>Apart from these rules, produce requests, replication and local fetches never wait for tiered storage.
 */
@NullMarked
package dev.seedlog.tier;

import org.jspecify.annotations.NullMarked;
