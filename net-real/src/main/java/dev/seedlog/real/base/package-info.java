/** Tools of disk and network: threads for blocking tasks, the way back to a shard, and views for NIO. */
@NullMarked
package dev.seedlog.real.base;

import org.jspecify.annotations.NullMarked;
