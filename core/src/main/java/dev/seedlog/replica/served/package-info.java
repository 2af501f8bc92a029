/** Partitions that a leader or a follower serves to consumers, and the requests that wait for them. */
@NullMarked
package dev.seedlog.replica.served;

import org.jspecify.annotations.NullMarked;
