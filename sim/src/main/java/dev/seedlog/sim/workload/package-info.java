/**
 * Clients that produce, consume, join groups and administrate a cluster, and record a history. The seed decides the
 * plan of each. {@code ClientPrograms} creates the clients of a plan.
 *
 * <p>The clients have a package for each subject: {@code partition, group, txn, admin, operator, security, quota,
 * hostile}. They build on {@code plan}, {@code acl}, {@code history} and {@code client}.
 *
 * <p>The same clients run in the simulator, on a real cluster ({@code seedlog workload}) and in a storm. Topics that
 * are deleted and created again are only used by clients that know topic ids, because their names are ambiguous.
 */
@NullMarked
package dev.seedlog.sim.workload;

import org.jspecify.annotations.NullMarked;
