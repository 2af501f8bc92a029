/**
 * Kafka clients as state machines on {@code env}: producer, consumer, group member and admin client. They run wherever
 * a shard runs, above all in the simulator.
 *
 * <p>{@code ClusterClient} has one connection to each broker and another to each coordinator, so that a waiting fetch
 * delays no heartbeat. The clients distinguish requests that certainly had no effect from those that may have had one.
 * They address topics by id: records for a deleted topic never reach a new topic of the same name.
 *
 * <p>This package has the connections and the metadata. The clients are in {@code produce}, {@code fetch}, {@code
 * group}, {@code share}, {@code txn} and {@code admin}.
 */
@NullMarked
package dev.seedlog.client;

import org.jspecify.annotations.NullMarked;
