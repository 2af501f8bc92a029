package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import java.util.function.Consumer;

/**
 * Lets a handler issue an internal request to the node's control loop (the event loop thread that serves the admin
 * APIs) while serving a client request. The internal request runs with that client's permissions.
 */
@FunctionalInterface
public interface NestedRequests {

    /**
     * Handles a request in its latest version.
     *
     * @param then receives the response, unless the client disconnects before
     */
    void ask(RequestContext context, Api api, WireMessage request, Consumer<WireMessage> then);
}
