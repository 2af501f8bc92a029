/** Finds the replica that a client request refers to, and offsets in its log by timestamp. */
@NullMarked
package dev.seedlog.replica.lookup;

import org.jspecify.annotations.NullMarked;
