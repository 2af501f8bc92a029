/** The commands {@code sim}, {@code replay}, {@code storm}, {@code workload} and {@code check}. */
@NullMarked
package dev.seedlog.sim.cli;

import org.jspecify.annotations.NullMarked;
