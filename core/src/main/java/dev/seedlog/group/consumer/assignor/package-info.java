/** The assignors of consumer groups. Each is a pure function: {@link dev.seedlog.group.consumer.assignor.Assignor}. */
@NullMarked
package dev.seedlog.group.consumer.assignor;

import org.jspecify.annotations.NullMarked;
