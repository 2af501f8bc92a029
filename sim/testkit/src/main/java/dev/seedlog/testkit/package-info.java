/**
 * A test kit for Kafka applications. Use {@link dev.seedlog.testkit.EmbeddedSeedlog} for integration tests against an
 * embedded cluster, and {@link dev.seedlog.testkit.SimulatedTest} for deterministic simulation testing with fault
 * injection.
 */
@NullMarked
package dev.seedlog.testkit;

import org.jspecify.annotations.NullMarked;
