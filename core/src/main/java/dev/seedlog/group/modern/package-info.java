/**
 * The parts that all groups with member epochs share (KIP-848): members, target assignment, reconciliation and
 * sessions. Subscriptions, assignors and the formats of records belong to each type.
 *
 * <p>Begin with {@link dev.seedlog.group.modern.Assignment}.
 */
@NullMarked
package dev.seedlog.group.modern;

import org.jspecify.annotations.NullMarked;
