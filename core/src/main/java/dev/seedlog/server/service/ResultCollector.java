package dev.seedlog.server.service;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Collects results from several coordinators in request order. The completion callback runs once, after
 * {@link #allAsked} has been called and all results have arrived.
 *
 * @param <A> the type of a result
 */
public final class ResultCollector<A> {

    /** The error message for the parts of a request that no longer fit into its response. */
    public static final String RESPONSE_FULL = "The response would take too much memory. Ask for less in one request.";

    private final RequestContext context;
    private final Consumer<List<A>> whenComplete;
    private final List<A> parts = new ArrayList<>();
    private int missing = 1;

    /** Collects the results for a request, and passes them to {@code whenComplete}. */
    public ResultCollector(RequestContext context, Consumer<List<A>> whenComplete) {
        this.context = context;
        this.whenComplete = whenComplete;
    }

    /**
     * Returns the reply for the next result.
     *
     * @param onRejection converts an error to a result
     */
    public Reply<A> next(Function<Rejection, A> onRejection) {
        int place = parts.size();
        parts.add(null);
        missing++;
        return context.guard(new Reply<>() {
            @Override
            public void respond(A part) {
                parts.set(place, part);
                arrived();
            }

            @Override
            public void reject(Rejection rejection) {
                respond(onRejection.apply(rejection));
            }
        });
    }

    /**
     * Wraps a read whose result can be much larger than its part of the request. The result is charged to the client
     * before it waits for a commit. When the response is full, the read is rejected with MESSAGE_TOO_LARGE.
     */
    public static <T, P extends WireMessage> Command<T, P> charged(RequestContext context, Command<T, P> read) {
        return charged(context, read, result -> result);
    }

    /** Like {@link #charged(RequestContext, Command)}, for a result of which {@code message} is the large part. */
    public static <T, R> Command<T, R> charged(RequestContext context, Command<T, R> read,
            Function<R, WireMessage> message) {
        return at -> {
            if (context.holdsTooMuch()) {
                throw new RejectedException(ErrorCode.MESSAGE_TOO_LARGE, RESPONSE_FULL);
            }
            Decision<T, R> decision = read.decide(at);
            context.holdPart(message.apply(requireNonNull(decision.response())));
            return decision;
        };
    }

    /** Called after the last {@link #next}. */
    public void allAsked() {
        arrived();
    }

    private void arrived() {
        if (--missing == 0) {
            whenComplete.accept(parts);
        }
    }
}
