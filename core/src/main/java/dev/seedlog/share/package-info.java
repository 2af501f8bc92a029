/**
 * The delivery state of share groups (KIP-932), which make a topic a work queue. Three parties serve such a group:
 *
 * <ul>
 * <li>The group coordinator assigns partitions, and may give one to several members ({@code group.share}).
 * <li>The leader of a partition locks single records for the members. {@link dev.seedlog.share.InFlightRecords} has
 * its rules; begin there.
 * <li>The share coordinator stores the results, so that the next leader continues with them. {@link
 * dev.seedlog.share.ShareMachine} is that coordinator, and {@link dev.seedlog.share.StateApi} has its requests.
 * </ul>
 *
 * <p>This package has no clock, disk or network. {@code server.share} connects it with sessions and logs.
 */
@NullMarked
package dev.seedlog.share;

import org.jspecify.annotations.NullMarked;
