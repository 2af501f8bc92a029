/**
 * Code shared by the "modern" group types (consumer, share and streams), which all follow the KIP-848 model:
 * membership, target assignments, reconciliation and sessions. Each group type supplies its own subscriptions,
 * assignors and record formats.
 *
 * <p>A membership or topic change bumps the group epoch. An assignor then computes a target assignment for that epoch,
 * and each member converges to its target independently, through its heartbeats. Start reading at
 * {@link dev.seedlog.group.modern.Reconciliation}.
 */
@NullMarked
package dev.seedlog.group.modern;

import org.jspecify.annotations.NullMarked;
