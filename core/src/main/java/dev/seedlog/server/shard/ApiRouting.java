package dev.seedlog.server.shard;

import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.pipeline.RequestOwner;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.pipeline.RequestStage;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Routes each client request to the shards (event loop threads) that must handle it, as defined in the
 * {@code ApiTable}.
 */
public final class ApiRouting implements RequestStage {

    private final CrossShardRequests requests;
    private final ShardOwnership shards;
    private final RequestPipeline clients;

    /**
     * @param clients the pipeline that reads the requests of this shard's clients
     */
    public ApiRouting(CrossShardRequests requests, ShardOwnership shards, RequestPipeline clients) {
        this.requests = requests;
        this.shards = shards;
        this.clients = clients;
    }

    /**
     * Returns the handler that routes requests.
     *
     * @param here the handler on this shard
     */
    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> here) {
        RequestOwner<Q> owner = api.owner();
        if (!api.isOnEveryShard()) {
            return new ForwardHandler<>(requests, clients, request -> requests.controlLoop(), null);
        } else if (shards.shards() == 1) {
            return here;
        } else if (owner instanceof RequestOwner.SeveralShards<Q> several) {
            return split(several.splitter(), here);
        } else if (owner instanceof RequestOwner.OneShard<Q> one) {
            return new ForwardHandler<>(requests, clients, request -> one.resolver().shardOf(request, shards), here);
        }
        return here;
    }

    private <Q extends WireMessage, A extends WireMessage> RequestHandler<Q> split(Splitter<Q, A> splitter,
            @Nullable RequestHandler<Q> here) {
        return new SplitHandler<>(requests, splitter, shards, here);
    }
}
