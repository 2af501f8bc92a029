/** Clients that change quotas and check that brokers enforce them. */
@NullMarked
package dev.seedlog.sim.workload.quota;

import org.jspecify.annotations.NullMarked;
