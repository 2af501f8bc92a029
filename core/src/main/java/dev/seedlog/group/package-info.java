/**
 * The group coordinator. This package contains what all group types have in common, including the
 * {@link dev.seedlog.group.GroupStore group store} and the {@code __consumer_offsets} record type.
 *
 * <p>Each group type implements {@link dev.seedlog.group.Groups} in its own subpackage: {@code classic},
 * {@code consumer}, {@code share} and {@code streams}. The last three build on {@code modern}. The {@code offsets}
 * package manages committed offsets independently of the group type. Start reading in {@code machine}, which combines
 * these parts into the coordinator's replicated state machine.
 *
 * <p>The coordinator persists neither its timers nor the members that are still joining a group. Both are lost on
 * coordinator failover, which clients expect.
 */
@NullMarked
package dev.seedlog.group;

import org.jspecify.annotations.NullMarked;
