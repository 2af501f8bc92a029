/**
 * The members of share groups (KIP-932). Several members may read one partition, so nothing is ever revoked: a member
 * gets its target with its next heartbeat.
 *
 * <p>These groups have no committed offsets. The share coordinator has a state for each of their partitions, which
 * this coordinator must initialize before it assigns the partition, and delete with the group ({@link
 * dev.seedlog.group.share.StatePartitions}). Begin at {@link dev.seedlog.group.share.ShareGroups}. The delivery of
 * records is in the package {@code share}.
 */
@NullMarked
package dev.seedlog.group.share;

import org.jspecify.annotations.NullMarked;
