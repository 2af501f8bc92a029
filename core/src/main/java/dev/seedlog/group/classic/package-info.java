/**
 * The classic group protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup. The entry point is
 * {@link dev.seedlog.group.classic.ClassicGroups}.
 */
@NullMarked
package dev.seedlog.group.classic;

import org.jspecify.annotations.NullMarked;
