/**
 * Utilities shared by the disk and network code: helper threads for blocking tasks, delivery of their results to a
 * shard's event loop, and NIO buffer views.
 */
@NullMarked
package dev.seedlog.real.base;

import org.jspecify.annotations.NullMarked;
