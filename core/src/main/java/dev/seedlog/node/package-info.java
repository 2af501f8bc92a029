/**
 * Assembles a Seedlog node from its components, and manages startup and shutdown of the broker and controller roles.
 *
 * <p>A node runs one or more <i>shards</i>: single-threaded event loops that each have their own partitions and
 * connections. The code calls one event loop iteration a <i>turn</i>. {@code BrokerProgram} starts a {@code
 * WorkerShard} on each shard, and the {@code ControlLoop} on one more event loop.
 *
 * <p><b>Startup.</b> {@code BootState} lists the steps: determine the cluster id, open the log directories, load the
 * metadata, recover the logs, open the listeners and register, wait to be unfenced, and serve clients. If a step takes
 * longer than 5 seconds, {@code StartupReporter} logs what the node is waiting for and what the operator can do.
 *
 * <p><b>Services.</b> {@code ShardServing} creates the {@code BrokerService}s that handle client requests on each
 * shard.
 *
 * <p><b>Restarts.</b> A broker that has lost no data sends its previous broker epoch when it registers (KIP-966), and
 * stays in the ISR. Apache Kafka brokers send the epoch only after a clean shutdown. A Seedlog broker can also do so
 * after being killed, because it loses no data unless the host rebooted with unflushed records.
 * {@code DurabilityMarker} in the {@code log.directory} package determines whether that is the case.
 *
 * <p><b>Dead brokers.</b> {@code BrokerFailureDetector} detects dead brokers from closed and refused connections.
 * {@code controller.node.EarlyFencing} decides whether to fence such a broker before its session expires.
 */
@NullMarked
package dev.seedlog.node;

import org.jspecify.annotations.NullMarked;
