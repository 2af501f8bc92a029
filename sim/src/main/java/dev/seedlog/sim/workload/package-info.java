/**
 * Workload clients that produce, consume, join groups and administer a cluster while recording an operation history.
 * The seed determines each client's plan, and {@code ClientPrograms} creates the clients from their plans.
 *
 * <p>The clients are grouped into packages by feature, including
 * {@code partition, group, txn, admin, operator, security, quota, hostile}. They build on {@code plan}, {@code acl},
 * {@code history} and {@code client}.
 *
 * <p>The same clients run in the simulator, against a real cluster ({@code seedlog workload}), and against local
 * processes with fault injection ({@code seedlog storm}). The name of a deleted and re-created topic is ambiguous, so
 * only clients that support topic ids use such topics.
 */
@NullMarked
package dev.seedlog.sim.workload;

import org.jspecify.annotations.NullMarked;
