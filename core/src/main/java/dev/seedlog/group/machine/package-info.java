/** The groups of a partition of {@code __consumer_offsets} as a replicated machine. */
@NullMarked
package dev.seedlog.group.machine;

import org.jspecify.annotations.NullMarked;
