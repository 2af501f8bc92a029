/** Members of consumer groups, which consume, commit, leave and crash. */
@NullMarked
package dev.seedlog.sim.workload.group;

import org.jspecify.annotations.NullMarked;
