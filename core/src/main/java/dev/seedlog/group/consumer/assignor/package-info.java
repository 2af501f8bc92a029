/**
 * Server-side partition assignors for consumer groups. Each {@link dev.seedlog.group.consumer.assignor.Assignor} is a
 * pure function.
 */
@NullMarked
package dev.seedlog.group.consumer.assignor;

import org.jspecify.annotations.NullMarked;
