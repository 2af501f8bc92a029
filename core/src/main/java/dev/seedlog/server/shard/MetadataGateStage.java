package dev.seedlog.server.shard;

import dev.seedlog.env.CloseReason;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.ResponseBacklog;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.pipeline.RequestStage;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Passes responses through the {@link MetadataGate} for APIs that only the control loop handles, because those
 * responses may contain metadata that other shards have not applied yet.
 */
public final class MetadataGateStage implements RequestStage {

    private final MetadataGate gate;
    private final RequestPipeline ungated;
    private final ResponseBacklog waiting;

    /**
     * @param ungated the pipeline before the gate
     */
    public MetadataGateStage(MetadataGate gate, RequestPipeline ungated, MemoryBudget budget) {
        this.waiting = new ResponseBacklog(budget);
        this.gate = gate;
        this.ungated = ungated;
    }

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        return this::handle;
    }

    private void handle(RequestContext context, WireMessage request) {
        ForwardedRequest origin = ForwardedRequest.of(context, context.client(), new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                if (!gate.isHolding()) {
                    waiting.clear();
                }
                if (gate.isClosed() && !waiting.tryAdd(response, context.version())) {
                    onDisconnect(CloseReason.OVER_LIMIT);
                } else {
                    gate.pass(context::abandoned, () -> context.resume(() -> context.respond(response)));
                }
            }

            @Override
            public void onDisconnect(CloseReason why) {
                context.disconnect(why);
            }
        });
        context.whenAbandoned(origin::abandon);
        ungated.serve(origin, context.header(), request);
    }
}
