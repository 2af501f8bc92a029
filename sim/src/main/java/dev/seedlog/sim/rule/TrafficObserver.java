package dev.seedlog.sim.rule;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;

/** Observes intercepted client traffic for a failure report. It is called on the brokers' event loops. */
@FunctionalInterface
public interface TrafficObserver {

    /** A rule has affected a request. {@code host} is the client's host, and {@code effect} is a line for a report. */
    void onFault(String host, InterceptedRequest request, String effect);

    /** A request has arrived. No rule has been applied to it yet. */
    default void onRequest(InterceptedRequest request) {
    }

    /** Whether to call {@link #onResponse} for this API, which costs a copy of each response. */
    default boolean wantsResponses(Api api) {
        return false;
    }

    /** The broker has responded. If a rule keeps the response from the client, {@link #onFault} follows. */
    default void onResponse(InterceptedRequest request, WireMessage response) {
    }
}
