/**
 * Groups of all types: their {@link dev.seedlog.group.GroupStore store} and the records of {@code __consumer_offsets}.
 *
 * <p>Each type has a package that implements {@link dev.seedlog.group.Groups}: {@code classic}, {@code consumer} and
 * {@code streams}. The last two share {@code modern}. {@code offsets} has the committed offsets of all groups, and
 * knows no type. {@code machine} joins them to the replicated machine that a coordinator runs; begin there.
 *
 * <p>Members that are about to join, and all timers, are in no record. They are lost with the coordinator, as clients
 * expect.
 */
@NullMarked
package dev.seedlog.group;

import org.jspecify.annotations.NullMarked;
