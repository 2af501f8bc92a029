package dev.seedlog.sim.oracle;

import dev.seedlog.env.event.Subject;

/**
 * A duty in one case.
 *
 * @param subject the subject of the report, such as a group
 * @param target the member, broker or lock that the action is for; a value with a readable text
 */
record Obligation(Duty duty, Subject subject, Object target) {
}
