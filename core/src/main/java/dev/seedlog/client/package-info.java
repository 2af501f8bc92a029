/**
 * Kafka clients as state machines on {@code env}: producer, consumer, group member and admin client. They run wherever
 * a shard runs, above all in the simulator.
 *
 * <p>{@code ClusterClient} has one connection to each broker and another to each coordinator, so that a waiting fetch
 * delays no heartbeat. The clients distinguish requests that certainly had no effect from those that may have had one.
 * They address topics by id: records for a deleted topic never reach a new topic of the same name.
 *
 * <p>{@code TransactionalProducer} sends in transactions. {@code ConsumeTransformProduce} transforms records from
 * topic to topic exactly once. {@code Partitioner} and {@code RangeConsumer} are the logic of the commands {@code
 * produce} and {@code consume}.
 */
@NullMarked
package dev.seedlog.client;

import org.jspecify.annotations.NullMarked;
