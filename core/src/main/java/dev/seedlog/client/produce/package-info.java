/** The idempotent producer. Begin with {@code Producer}; {@code Partitioner} divides records as Kafka does. */
@NullMarked
package dev.seedlog.client.produce;

import org.jspecify.annotations.NullMarked;
