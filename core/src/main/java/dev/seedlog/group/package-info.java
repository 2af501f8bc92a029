/**
 * Consumer groups: {@link dev.seedlog.group.Group} and the records of {@code __consumer_offsets}.
 *
 * <p>{@code classic} has the groups of the classic protocol, {@code offsets} the committed offsets of all groups.
 * Neither knows the other. {@code machine} joins them to the replicated machine that a coordinator runs; begin there.
 *
 * <p>Members that are about to join, and all timers, are in no record. They are lost with the coordinator, as clients
 * expect.
 */
@NullMarked
package dev.seedlog.group;

import org.jspecify.annotations.NullMarked;
