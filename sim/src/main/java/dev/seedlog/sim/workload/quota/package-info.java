/** Clients that change quotas and check that brokers enforce them. */
package dev.seedlog.sim.workload.quota;
