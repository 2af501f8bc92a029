/**
 * Runs coordinators where their partitions are led. {@link dev.seedlog.coordinator.CoordinatorRuntime} serves any
 * {@link dev.seedlog.machine.CoordinatorMachine} on any internal topic: it loads the log, appends records and holds
 * responses until they are committed. The meaning of the records is the machine's.
 */
@NullMarked
package dev.seedlog.coordinator;

import org.jspecify.annotations.NullMarked;
