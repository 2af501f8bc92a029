/** Simulated consumer group members, which consume records, commit offsets, leave their groups and crash. */
@NullMarked
package dev.seedlog.sim.workload.group;

import org.jspecify.annotations.NullMarked;
