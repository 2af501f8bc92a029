/** The simulated hosts of a run: the nodes under test and the clients. */
@NullMarked
package dev.seedlog.sim.cluster;

import org.jspecify.annotations.NullMarked;
