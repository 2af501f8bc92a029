/**
 * An application with a streams group (KIP-1071). Its threads speak the protocol and process no records. Kafka Streams
 * itself runs in the tests of the test kit.
 */
@NullMarked
package dev.seedlog.sim.workload.streams;

import org.jspecify.annotations.NullMarked;
