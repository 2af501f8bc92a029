/**
 * Share group membership and assignment (KIP-932). Several members may read the same partition, so there is no
 * revocation step: a member receives its target assignment with its next heartbeat.
 *
 * <p>Share groups have no committed offsets. Instead, the share coordinator stores state for each of a group's
 * partitions. The group coordinator must initialize that state before assigning the partition, and delete it when the
 * group is deleted (see {@link dev.seedlog.group.share.StatePartitions}). Start reading at
 * {@link dev.seedlog.group.share.ShareGroups}. Record delivery is in the top-level {@code share} package.
 */
@NullMarked
package dev.seedlog.group.share;

import org.jspecify.annotations.NullMarked;
