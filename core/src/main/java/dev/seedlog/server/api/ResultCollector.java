package dev.seedlog.server.api;

import dev.seedlog.machine.Refusal;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Collects the results of several coordinators in the order of the request. They are passed on once, when all have
 * arrived and {@link #allAsked} was called.
 *
 * @param <A> the type of a result
 */
final class ResultCollector<A> {

    private final RequestContext context;
    private final Consumer<List<A>> whenComplete;
    private final List<A> parts = new ArrayList<>();
    private int missing = 1;

    ResultCollector(RequestContext context, Consumer<List<A>> whenComplete) {
        this.context = context;
        this.whenComplete = whenComplete;
    }

    /**
     * Returns the reply for the next result.
     *
     * @param onRefusal converts an error to a result
     */
    Reply<A> next(Function<Refusal, A> onRefusal) {
        int place = parts.size();
        parts.add(null);
        missing++;
        return context.guard(new Reply<>() {
            @Override
            public void answer(A part) {
                parts.set(place, part);
                arrived();
            }

            @Override
            public void refuse(Refusal refusal) {
                answer(onRefusal.apply(refusal));
            }
        });
    }

    /** Called after the last {@link #next}. */
    void allAsked() {
        arrived();
    }

    private void arrived() {
        if (--missing == 0) {
            whenComplete.accept(parts);
        }
    }
}
