/**
 * Replicated state machines: the controller, and the coordinators of groups and transactions.
 *
 * <p>A command is decided on the latest state, without changing it. Its {@link dev.seedlog.machine.Decision} has
 * records, changes of volatile state, and responses. {@link dev.seedlog.machine.MachineHost} appends the records. If
 * that fails, nothing has changed, not even a timer. Otherwise it applies records and changes at once, and holds the
 * responses until the state that they depend on is committed. A request can be deferred: a later decision responds to
 * it.
 *
 * <p>If the leadership or the log directory is lost, the state is dropped. The next leader reads it from the log,
 * except for volatile state.
 */
@NullMarked
package dev.seedlog.machine;

import org.jspecify.annotations.NullMarked;
