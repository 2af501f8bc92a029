/**
 * Simulated operators that reassign partitions, trigger leader elections, update feature levels and change the quorum's
 * voters. Start with {@code ClusterProgram}.
 */
@NullMarked
package dev.seedlog.sim.workload.operator;

import org.jspecify.annotations.NullMarked;
