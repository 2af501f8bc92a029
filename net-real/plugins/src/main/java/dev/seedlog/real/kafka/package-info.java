/**
 * Adapts plugins that implement Apache Kafka's interfaces to {@code dev.seedlog.env.plugin}. This is the only server
 * code that uses {@code kafka-clients}. Start reading at {@link dev.seedlog.real.kafka.KafkaPluginAdapter}.
 */
@NullMarked
package dev.seedlog.real.kafka;

import org.jspecify.annotations.NullMarked;
