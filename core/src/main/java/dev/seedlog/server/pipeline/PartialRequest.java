package dev.seedlog.server.pipeline;

import dev.seedlog.env.CloseReason;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.wire.WireMessage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Passes part of a request to a handler, and lets the caller amend the handler's response before it is sent. */
public final class PartialRequest {

    private PartialRequest() {
    }

    /**
     * Calls a handler.
     *
     * @param complete returns the response to the entire request; null closes the connection
     */
    @SuppressWarnings("unchecked")
    public static <Q extends WireMessage, A extends WireMessage> void handle(
            RequestContext context, Q part, RequestHandler<Q> handler, UnaryOperator<A> complete) {
        ForwardedRequest origin = ForwardedRequest.of(context, context.client(), new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                WireMessage whole = complete.apply((A) response);
                if (whole == null) {
                    context.disconnect(CloseReason.DONE);
                } else {
                    context.respond(whole);
                }
            }

            @Override
            public void onDisconnect(CloseReason why) {
                context.disconnect(why);
            }
        });
        context.whenAbandoned(origin::abandon);
        RequestContext inner = context.part(origin);
        inner.whenEnded(response -> context.addOtherShard(inner.otherShardsNanos()));
        origin.begin(inner);
        handler.handle(inner, part);
    }
}
