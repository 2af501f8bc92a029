package dev.seedlog.machine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the reply callbacks for requests that a state machine cannot respond to yet, such as a JoinGroup during a
 * rebalance. The callbacks are kept in arrival order until a later command or timer produces the response.
 */
final class DeferredReplies {

    private final Map<Long, Reply<?>> byRequest = new LinkedHashMap<>();

    void add(long request, Reply<?> reply) {
        byRequest.put(request, reply);
    }

    /**
     * Removes the replies that a decision responds to.
     *
     * @param own the reply of the command itself; null without a client or if it is deferred
     * @return one reply for all of them, {@code own} last; null if there are none
     */
    <A> @Nullable Reply<A> take(List<Decision.DeferredResponse> responses, @Nullable Reply<A> own) {
        if (responses.isEmpty()) {
            return own;
        }
        List<Reply<?>> replies = new ArrayList<>(responses.size());
        responses.forEach(response -> replies.add(byRequest.remove(response.request())));
        return new Reply<>() {
            @Override
            public void respond(A response) {
                for (int i = 0; i < responses.size(); i++) {
                    deliver(responses.get(i), replies.get(i));
                }
                if (own != null) {
                    own.respond(response);
                }
            }

            @Override
            public void reject(Rejection rejection) {
                replies.forEach(reply -> reply.reject(rejection));
                if (own != null) {
                    own.reject(rejection);
                }
            }
        };
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // The response is null only where its type argument allows it.
    private static void deliver(Decision.DeferredResponse response, Reply<?> reply) {
        if (response.rejection() != null) {
            reply.reject(response.rejection());
        } else {
            ((Reply<Object>) reply).respond(response.response());
        }
    }

    void rejectAll(Rejection why) {
        List<Reply<?>> all = List.copyOf(byRequest.values());
        byRequest.clear();
        all.forEach(reply -> reply.reject(why));
    }
}
