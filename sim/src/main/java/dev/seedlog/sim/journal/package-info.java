/**
 * Records what happens to an application under test, checks the application's output, and explains failures. The JVM
 * test kit and {@code seedlog test-cluster} share these classes.
 */
@NullMarked
package dev.seedlog.sim.journal;

import org.jspecify.annotations.NullMarked;
