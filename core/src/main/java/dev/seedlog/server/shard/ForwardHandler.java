package dev.seedlog.server.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.CloseReason;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.WireMessage;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Routes a request that a single shard must handle. The request is handled locally if this shard owns it; otherwise the
 * original frame is forwarded to the owning shard.
 *
 * @param <Q> the request's type
 */
final class ForwardHandler<Q extends WireMessage> implements RequestHandler<Q> {

    private final CrossShardRequests requests;
    private final RequestPipeline clients;
    private final ToIntFunction<Q> shardOf;
    private final @Nullable RequestHandler<Q> here;

    /**
     * @param clients the pipeline that has the current frame
     * @param shardOf returns the shard of a request
     * @param here the handler on this shard
     */
    ForwardHandler(CrossShardRequests requests, RequestPipeline clients, ToIntFunction<Q> shardOf,
            @Nullable RequestHandler<Q> here) {
        this.requests = requests;
        this.clients = clients;
        this.shardOf = shardOf;
        this.here = here;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        int shard = shardOf.applyAsInt(request);
        if (shard == requests.self()) {
            requireNonNull(here).handle(context, request);
            return;
        }
        long number = requests.forward(shard, context, clients.frame(), new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                if (response == null) {
                    context.respondNothing();
                } else {
                    context.respond(response);
                }
            }

            @Override
            public void onDisconnect(CloseReason why) {
                context.disconnect(why);
            }
        });
        context.whenAbandoned(() -> requests.abandon(shard, number));
        context.whenInputEnds(() -> requests.endInput(shard, number));
    }
}
