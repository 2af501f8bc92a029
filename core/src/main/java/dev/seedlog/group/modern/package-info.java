/**
 * The parts that all groups with member epochs share (KIP-848): members, target assignment, reconciliation and
 * sessions. Subscriptions, assignors and the formats of records belong to each type.
 *
 * <p>A change of members or topics raises the group epoch. An assignor then computes a target for that epoch, and each
 * member moves to its target with its own heartbeats. Begin with {@link dev.seedlog.group.modern.Reconciliation}.
 */
@NullMarked
package dev.seedlog.group.modern;

import org.jspecify.annotations.NullMarked;
