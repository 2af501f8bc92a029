package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.env.event.Subject;

/**
 * A specific action that a node must take when a timeout expires, such as fencing broker 2.
 *
 * @param subject the subject under which a violation is reported, such as a group
 * @param target the member, broker or lock to act on; must be a value with a readable {@code toString()}
 */
record Obligation(Duty duty, Subject subject, Object target) {
}
