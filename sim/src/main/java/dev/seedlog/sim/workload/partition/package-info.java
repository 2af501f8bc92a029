/** Producers, consumers without a group, and the auditor that reads every partition at the end of a run. */
@NullMarked
package dev.seedlog.sim.workload.partition;

import org.jspecify.annotations.NullMarked;
