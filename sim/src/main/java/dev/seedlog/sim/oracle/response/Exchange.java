package dev.seedlog.sim.oracle.response;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * An intercepted request, together with its response if one has been sent.
 *
 * @param sender the process that sent the response or, if there is no response yet, the request
 * @param api the API of the request
 * @param requestNanos the time at which the request was sent
 * @param request the request
 * @param response the response; null if only the request was sent so far
 */
public record Exchange(String sender, Api api, long requestNanos, WireMessage request, @Nullable WireMessage response) {
}
