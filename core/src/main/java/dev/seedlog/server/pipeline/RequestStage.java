package dev.seedlog.server.pipeline;

import dev.seedlog.request.RequestHandler;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/** A processing step, such as authorization, that runs between decoding a request and calling its handler. */
public interface RequestStage {

    /** Stands for a stage that a listener does not need. */
    RequestStage NONE = new RequestStage() {
        @Override
        public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
                @Nullable RequestHandler<Q> next) {
            return next;
        }
    };

    /**
     * Adds this stage before a handler. Called once for each row of a table.
     *
     * @param next the handler or the next stage
     * @return {@code next} itself if the API does not need this stage, which then costs nothing
     */
    <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api, @Nullable RequestHandler<Q> next);
}
