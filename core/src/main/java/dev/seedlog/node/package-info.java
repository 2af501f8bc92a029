/**
 * A node: the order in which it starts and stops, its roles, and how its parts are connected.
 *
 * <p>{@code BrokerProgram} starts a {@code NodeShard} on the first shard of a node and a {@code WorkerShard} on the
 * others. {@code BootState} lists the steps of a start: cluster id, log directories, metadata, logs, listeners and
 * registration, unfencing, serving. A step that takes longer than 5 s is logged with what it waits for and what would
 * help ({@code StartupReporter}).
 *
 * <p><b>Services.</b> {@code ShardServing} has the list of the {@code BrokerService}s of a shard.
 *
 * <p><b>Restarts.</b> A broker that lost no data names its previous epoch when it registers (KIP-966), and stays in
 * the ISR. Kafka's brokers do so after a clean shutdown only. Here a killed process loses nothing either, unless the
 * machine was rebooted with unflushed records. {@code DurabilityMarker} in {@code log.directory} proves this.
 *
 * <p><b>Dead brokers.</b> {@code BrokerWatches} detects them by connections. {@code controller.EarlyFencing} decides
 * which of them are fenced before their session expires.
 */
@NullMarked
package dev.seedlog.node;

import org.jspecify.annotations.NullMarked;
