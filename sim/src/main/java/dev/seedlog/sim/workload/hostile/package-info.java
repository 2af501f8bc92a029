/**
 * A deliberately misbehaving client that has few permissions and sends requests that no client library would send.
 * Start with {@link dev.seedlog.sim.workload.hostile.HostileProgram}, which lists the hostile actions.
 *
 * <p>Each hostile connection checks that it never receives data from an unauthorized topic. The checks that apply to
 * every run detect if a node crashes or other clients stop making progress.
 */
@NullMarked
package dev.seedlog.sim.workload.hostile;

import org.jspecify.annotations.NullMarked;
