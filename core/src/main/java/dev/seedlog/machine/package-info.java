/**
 * The replicated state machine framework that the controller and the group and transaction coordinators share.
 *
 * <p>A request runs as a command, which reads the latest state without modifying it and returns a
 * {@link dev.seedlog.machine.Decision}: the records to append, the changes to volatile (in-memory only) state, and the
 * responses to send. {@link dev.seedlog.machine.StateMachineRunner} then appends the records. If the append fails,
 * nothing has changed, not even a timer. If it succeeds, the runner applies the records and volatile changes
 * immediately, and holds each response until the state that the response depends on is committed. A command can also
 * defer its request, leaving the response to a later command or timer.
 *
 * <p>A node discards the state when it loses leadership or the log directory fails. The next leader rebuilds everything
 * except the volatile state by replaying the log.
 */
@NullMarked
package dev.seedlog.machine;

import org.jspecify.annotations.NullMarked;
