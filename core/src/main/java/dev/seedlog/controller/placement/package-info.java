/** Assigns new partitions to brokers. Start with {@link dev.seedlog.controller.placement.ReplicaPlacer}. */
@NullMarked
package dev.seedlog.controller.placement;

import org.jspecify.annotations.NullMarked;
