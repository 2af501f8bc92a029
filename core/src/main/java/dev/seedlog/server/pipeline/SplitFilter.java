package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.CloseReason;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.WireMessage;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Implements per-resource authorization by reusing an API's {@link Splitter}. The request is split into an allowed part
 * and a denied part, as if the denied resources belonged to another shard.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
final class SplitFilter<Q extends WireMessage, A extends WireMessage> implements AccessFilter<Q> {

    private static final int ALLOWED = 0;
    private static final int DENIED = 1;

    private final Splitter<Q, A> splitter;
    private final Permission<Q> permission;

    SplitFilter(Splitter<Q, A> splitter, Permission<Q> permission) {
        this.splitter = splitter;
        this.permission = permission;
    }

    @Override
    public void handle(RequestContext context, Q request, ClientAccess access, RequestHandler<Q> next,
            FailureResponse<Q> failure) {
        Parts<Q> parts = splitter.split(request, new Access(access));
        if (parts.isWhole() && parts.only() == ALLOWED) {
            next.handle(context, request);
            return;
        }
        @SuppressWarnings("unchecked")
        A denied =
                (A) failure.of(requireNonNull(parts.of(DENIED)), context.version(), permission.resourceType().denied());
        if (!parts.isWhole()) {
            PartialRequest.<Q, A>handle(context, requireNonNull(parts.of(ALLOWED)), next,
                    allowed -> allowed == null || denied == null ? null
                            : splitter.join(request, parts, Arrays.asList(allowed, denied)));
        } else if (denied == null) {
            context.disconnect(CloseReason.DONE);
        } else {
            context.respond(denied);
        }
    }

    /** Maps each resource to the allowed or the denied part, in place of a shard number. */
    private final class Access implements ShardOwnership {
        private final ClientAccess client;

        private Access(ClientAccess client) {
            this.client = client;
        }

        private int partOf(@Nullable String name) {
            return name == null || permission.isGranted(client, name) ? ALLOWED : DENIED;
        }

        @Override
        public int self() {
            return ALLOWED;
        }

        @Override
        public int shards() {
            return DENIED + 1;
        }

        @Override
        public int ofPartition(Uuid topicId, @Nullable String topic, int partition) {
            String name = client.nameOf(topicId, topic);
            // Producers send the zero id, and no name, if they do not know the id. The handler reports that.
            return name != null && name.isEmpty() ? ALLOWED : partOf(name);
        }

        @Override
        public int ofCoordinator(String internalTopic, String key) {
            return partOf(key);
        }
    }
}
