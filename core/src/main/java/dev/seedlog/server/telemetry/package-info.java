/**
 * The telemetry of clients (KIP-714): {@link dev.seedlog.server.telemetry.ClientTelemetry} sends clients the metrics
 * to push, and reports them beside the node's own metrics.
 *
 * <p>The shard of a client's connection has its telemetry. A client can reconnect to any shard or node,
 * because all of them compute the same subscription.
 */
@NullMarked
package dev.seedlog.server.telemetry;

import org.jspecify.annotations.NullMarked;
