package dev.seedlog.quorum.raft;

import dev.seedlog.raft.RaftResponse;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import java.util.function.BiFunction;

/** Receives the local replica's response to an incoming Raft request. */
@FunctionalInterface
public interface RaftReply {

    /**
     * Delivers the response, either immediately or in a later event loop iteration.
     *
     * @param payload the fetched batches, the snapshot bytes, or {@link Payload#EMPTY}; if the payload is a file
     *     region, the receiver takes ownership of the reference
     */
    void reply(RaftResponse response, Payload payload);

    /** Returns a callback that responds to the given request. If {@code message} throws, only that request fails. */
    static RaftReply to(RequestContext context, BiFunction<RaftResponse, Payload, WireMessage> message) {
        return (response, payload) -> context.resume(() -> context.respond(message.apply(response, payload)));
    }
}
