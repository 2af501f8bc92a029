package dev.seedlog.quorum;

import dev.seedlog.raft.RaftResponse;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import java.util.function.BiFunction;

/** Receives the response to a request of the quorum. */
@FunctionalInterface
public interface RaftReply {

    /**
     * The response, in this turn or a later one.
     *
     * @param payload the batches of a fetch or the bytes of a snapshot, or {@link Payload#EMPTY}; the receiver takes
     *     over the reference of a file region
     */
    void reply(RaftResponse response, Payload payload);

    /** The reply that responds to a request. An exception in {@code message} fails that request alone. */
    static RaftReply to(RequestContext context, BiFunction<RaftResponse, Payload, WireMessage> message) {
        return (response, payload) -> context.resume(() -> context.respond(message.apply(response, payload)));
    }
}
