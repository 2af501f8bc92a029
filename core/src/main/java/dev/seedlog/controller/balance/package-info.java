/**
 * Runs partition reassignments, on request or automatically, to balance the cluster, decommission brokers and change a
 * topic's replicas. {@code controller.plan} computes the reassignments. Start with
 * {@link dev.seedlog.controller.balance.Balancer}.
 */
@NullMarked
package dev.seedlog.controller.balance;

import org.jspecify.annotations.NullMarked;
