package dev.seedlog.server.service;

import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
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
