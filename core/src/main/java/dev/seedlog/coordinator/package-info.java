/**
 * Runs a coordinator on the leader of each internal topic partition. {@link dev.seedlog.coordinator.CoordinatorRuntime}
 * can host any {@link dev.seedlog.machine.CoordinatorStateMachine} on any internal topic: it loads the log, appends
 * records, and holds responses until the records are committed. Only the state machine interprets the records.
 */
@NullMarked
package dev.seedlog.coordinator;

import org.jspecify.annotations.NullMarked;
