package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import java.util.function.Consumer;

/** Handles a request to the first shard as a part of another request, with the permissions of that request's client. */
@FunctionalInterface
public interface NestedRequests {

    /**
     * Handles a request in its latest version.
     *
     * @param then receives the response, unless the client disconnects before
     */
    void ask(RequestContext context, Api api, WireMessage request, Consumer<WireMessage> then);
}
