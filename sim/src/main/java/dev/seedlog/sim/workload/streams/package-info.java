/**
 * A simulated application that uses a streams group (KIP-1071). Its threads implement the group protocol but do not
 * process records. The real Kafka Streams library is covered by the test kit's tests.
 */
@NullMarked
package dev.seedlog.sim.workload.streams;

import org.jspecify.annotations.NullMarked;
