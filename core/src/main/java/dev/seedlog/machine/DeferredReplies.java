package dev.seedlog.machine;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the reply callbacks for requests that a state machine cannot respond to yet, such as a JoinGroup during a
 * rebalance. The callbacks are kept in arrival order until a later command or timer produces the response.
 */
final class DeferredReplies {

    private final Map<Long, Reply<?>> byRequest = new LinkedHashMap<>();

    void add(long request, Reply<?> reply) {
        byRequest.put(request, reply);
    }

    /** Removes the reply of a request that a decision responds to. */
    @SuppressWarnings("unchecked") // The decision's response has the type that the request's command declared.
    Reply<Object> take(long request) {
        return (Reply<Object>) requireNonNull(byRequest.remove(request));
    }

    void rejectAll(Rejection why) {
        List<Reply<?>> all = List.copyOf(byRequest.values());
        byRequest.clear();
        all.forEach(reply -> reply.reject(why));
    }
}
