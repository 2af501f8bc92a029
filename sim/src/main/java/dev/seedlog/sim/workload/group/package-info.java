/** Members of consumer groups, which consume, commit, leave and crash. */
package dev.seedlog.sim.workload.group;
