/**
 * Groups of the classic protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.
 * {@link dev.seedlog.group.classic.ClassicGroups} is the way in.
 */
@NullMarked
package dev.seedlog.group.classic;

import org.jspecify.annotations.NullMarked;
