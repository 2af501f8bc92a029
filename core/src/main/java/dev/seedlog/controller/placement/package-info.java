/**
 * Selects the brokers of new partitions. Begin with {@link dev.seedlog.controller.placement.ReplicaPlacer}.
 */
@NullMarked
package dev.seedlog.controller.placement;

import org.jspecify.annotations.NullMarked;
