package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.pipeline.PartialRequest;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Removes unauthorized items, such as topics, from a request. Errors for the removed items are appended to the
 * response, after the results for the authorized items.
 *
 * @param items the items in a request, such as topics
 * @param withItems returns a copy of a request with the given items
 * @param check returns an item's authorization error; NONE if the item is authorized
 * @param results the results in a response, one for each item
 * @param withResults returns a copy of a response with the given results
 * @param <Q> the request's type
 * @param <I> an item's type
 * @param <A> the response's type
 * @param <R> a result's type
 */
public record ItemFilter<Q extends WireMessage, I, A extends WireMessage, R>(
        Function<Q, List<I>> items, BiFunction<Q, List<I>, Q> withItems, Check<Q, I> check,
        Function<A, List<R>> results, BiFunction<A, List<R>, A> withResults) implements AccessFilter<Q> {

    /**
     * Authorizes one item in a request.
     *
     * @param <Q> the request's type
     * @param <I> the item's type
     */
    @FunctionalInterface
    public interface Check<Q, I> {

        /** The error of an item; NONE if the client may access it. */
        ErrorCode errorOf(ClientAccess access, Q request, I item);
    }

    @Override
    public void handle(RequestContext context, Q request, ClientAccess access, RequestHandler<Q> next,
            FailureResponse<Q> failure) {
        List<I> allowed = new ArrayList<>();
        Map<ErrorCode, List<I>> denied = new EnumMap<>(ErrorCode.class);
        for (I item : items.apply(request)) {
            ErrorCode error = check.errorOf(access, request, item);
            (error == ErrorCode.NONE ? allowed : denied.computeIfAbsent(error, each -> new ArrayList<>())).add(item);
        }
        if (denied.isEmpty()) {
            next.handle(context, request);
            return;
        }
        List<R> errors = new ArrayList<>();
        A onlyErrors = null;
        for (Map.Entry<ErrorCode, List<I>> each : denied.entrySet()) {
            onlyErrors = failed(failure, withItems.apply(request, each.getValue()), context.version(), each.getKey());
            errors.addAll(results.apply(onlyErrors));
        }
        if (allowed.isEmpty()) {
            context.respond(withResults.apply(onlyErrors, errors));
        } else {
            PartialRequest.<Q, A>handle(context, withItems.apply(request, allowed), next, response -> {
                List<R> all = new ArrayList<>(results.apply(response));
                all.addAll(errors);
                return withResults.apply(response, all);
            });
        }
    }

    @SuppressWarnings("unchecked")
    private static <Q extends WireMessage, A extends WireMessage> @Nullable A failed(FailureResponse<Q> failure,
            Q request,
            short version, ErrorCode error) {
        return (A) failure.of(request, version, error);
    }
}
