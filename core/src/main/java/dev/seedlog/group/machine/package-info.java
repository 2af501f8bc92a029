/** The group coordinator's replicated state machine, with one instance per {@code __consumer_offsets} partition. */
@NullMarked
package dev.seedlog.group.machine;

import org.jspecify.annotations.NullMarked;
