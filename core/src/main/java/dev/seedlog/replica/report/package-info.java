/** Sends ISR changes, log directory assignments and log end offsets to the controller. */
@NullMarked
package dev.seedlog.replica.report;

import org.jspecify.annotations.NullMarked;
