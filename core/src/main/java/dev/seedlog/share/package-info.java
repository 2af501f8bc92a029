/**
 * Tracks record delivery for share groups (KIP-932), which consume a topic as a work queue. Three components serve a
 * share group:
 *
 * <ul>
 *   <li>The group coordinator assigns partitions, and may assign the same partition to several members
 *       ({@code group.share}).
 *   <li>The partition leader locks individual records for members. {@link dev.seedlog.share.InFlightRecords} implements
 *       the rules; start reading there.
 *   <li>The share coordinator persists the delivery state, so that the next leader can resume from it.
 *       {@link dev.seedlog.share.ShareStateMachine} implements the coordinator, and {@link dev.seedlog.share.StateApi}
 *       defines its requests.
 * </ul>
 *
 * <p>This package does not access the clock, the disk or the network. {@code server.share} connects it to share
 * sessions and logs.
 */
@NullMarked
package dev.seedlog.share;

import org.jspecify.annotations.NullMarked;
