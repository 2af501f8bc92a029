/**
 * Client telemetry (KIP-714). {@link dev.seedlog.server.telemetry.ClientTelemetry} tells clients which metrics to push,
 * and exposes the pushed metrics alongside the node's own metrics.
 *
 * <p>A client's telemetry state lives on the shard that owns its connection. The client can reconnect to any shard or
 * node, because they all compute the same subscription.
 */
@NullMarked
package dev.seedlog.server.telemetry;

import org.jspecify.annotations.NullMarked;
