package dev.seedlog.server.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.CloseReason;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.memory.ResponseMemory;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.request.memory.RetainedBytes;
import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests that may belong to several shards: splits them, and merges the responses. A request that only
 * concerns this shard is handled directly.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
final class SplitHandler<Q extends WireMessage, A extends WireMessage> implements RequestHandler<Q> {

    private final CrossShardRequests requests;
    private final Splitter<Q, A> splitter;
    private final ShardOwnership shards;
    private final @Nullable RequestHandler<Q> here;

    /**
     * @param here the handler on this shard
     */
    SplitHandler(CrossShardRequests requests, Splitter<Q, A> splitter, ShardOwnership shards,
            @Nullable RequestHandler<Q> here) {
        this.requests = requests;
        this.splitter = splitter;
        this.shards = shards;
        this.here = here;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        Parts<Q> parts = splitter.split(request, shards);
        if (parts.isWhole() && parts.only() == requests.self()) {
            requireNonNull(here).handle(context, request);
            return;
        }
        Joined joined = new Joined(context, request, parts);
        context.whenAbandoned(joined::abandon);
        for (int shard = 0; shard < requests.shards(); shard++) {
            if (parts.of(shard) != null && shard != requests.self()) {
                joined.ask(shard, requireNonNull(parts.of(shard)));
            }
        }
        if (parts.of(requests.self()) != null) {
            joined.askHere(requireNonNull(parts.of(requests.self())));
        }
        joined.allAsked();
    }

    /** Collects the responses from all involved shards and merges them. */
    private final class Joined {
        private static final long NOT_ASKED = -1;

        private final RequestContext context;
        private final Q request;
        private final Parts<Q> parts;
        private final List<A> responses = new ArrayList<>(Collections.nCopies(requests.shards(), null));
        private final long[] numbers = new long[requests.shards()];
        private @Nullable ForwardedRequest own;
        private int missing = 1;
        private boolean responseWanted;
        private @Nullable CloseReason disconnect;
        private boolean abandoned;

        private Joined(RequestContext context, Q request, Parts<Q> parts) {
            this.context = context;
            this.request = request;
            this.parts = parts;
            Arrays.fill(numbers, NOT_ASKED);
        }

        private void ask(int shard, Q part) {
            List<Retainable> retainedFrames = new ArrayList<>(0);
            Q retained = splitter.retain(part, bytes -> {
                RetainedBytes taken = requests.retainedFrames().retain(context, bytes);
                retainedFrames.add(taken.memory());
                return taken.bytes();
            });
            missing++;
            numbers[shard] = requests.ask(shard, context, retained, retainedFrames, sender(shard));
        }

        private void askHere(Q part) {
            missing++;
            own = requests.serveHere(context, part, sender(requests.self()));
        }

        private void allAsked() {
            arrived();
        }

        private ForwardedRequest.Sender sender(int shard) {
            return new ForwardedRequest.Sender() {
                @Override
                @SuppressWarnings("unchecked")
                public void onResponse(@Nullable WireMessage response) {
                    numbers[shard] = NOT_ASKED;
                    responseWanted |= response != null;
                    responses.set(shard, (A) response);
                    if (missing > 1 && shard != requests.self() && !(response instanceof ProduceResponse)) {
                        context.holdLarge(ResponseMemory.of(response, context.version(), Long.MAX_VALUE));
                    }
                    arrived();
                }

                @Override
                public void onDisconnect(CloseReason why) {
                    numbers[shard] = NOT_ASKED;
                    disconnect = why;
                    arrived();
                }
            };
        }

        private void arrived() {
            if (--missing > 0 || abandoned) {
                return;
            }
            if (disconnect != null) {
                context.disconnect(disconnect);
            } else if (responseWanted) {
                context.respond(parts.isWhole() ? responses.get(parts.only())
                        : splitter.join(request, parts, responses));
            } else {
                context.respondNothing();
            }
        }

        private void abandon() {
            abandoned = true;
            for (int shard = 0; shard < numbers.length; shard++) {
                if (numbers[shard] != NOT_ASKED) {
                    requests.abandon(shard, numbers[shard]);
                }
            }
            if (own != null) {
                own.abandon();
            }
        }
    }
}
