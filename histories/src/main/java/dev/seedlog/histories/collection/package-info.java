/** Checks sets and queues. */
@NullMarked
package dev.seedlog.histories.collection;

import org.jspecify.annotations.NullMarked;
