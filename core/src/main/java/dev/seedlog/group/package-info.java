/**
 * The group coordinator. This package contains what all group types have in common, including the
 * {@link dev.seedlog.group.GroupStore group store} and the {@code __consumer_offsets} record type.
 *
 * <p>Each group type implements {@link dev.seedlog.group.Groups} in its own subpackage: {@code classic},
 * {@code consumer}, {@code share} and {@code streams}. The last three build on {@code modern}. The {@code offsets}
 * package manages committed offsets independently of the group type. Start reading in {@code machine}, which combines
 * these parts into the coordinator's replicated state machine.
 *
 * <p>Timers and members that are still joining are not persisted. They are lost on coordinator failover, which clients
 * expect.
 */
@NullMarked
package dev.seedlog.group;

import org.jspecify.annotations.NullMarked;
