package dev.seedlog.sim.oracle;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * A request that has left its sender, or a response with its request.
 *
 * @param sender the process that has sent the last of them
 * @param api their API
 * @param requestNanos the time at which the request was sent
 * @param request the request
 * @param response the response; null if only the request was sent so far
 */
public record Exchange(String sender, Api api, long requestNanos, WireMessage request, @Nullable WireMessage response) {
}
