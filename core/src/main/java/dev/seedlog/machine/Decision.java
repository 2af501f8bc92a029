package dev.seedlog.machine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a controller or coordinator command: the records to append to the log, the in-memory changes to make
 * and the responses to send. The records are appended first. If the append fails, no part of the decision takes effect.
 *
 * @param kind how the records are appended and what the responses wait for
 * @param records the records to append, in order
 * @param changes changes of volatile state, which is not in the log; run before the records are applied
 * @param commitActions actions to run, in order, once the records are committed; dropped if leadership is lost first
 * @param deferredResponses responses to earlier requests that were deferred, in order
 * @param isDeferred whether a later decision responds to the command's request; {@code response} is null then
 * @param response the response to the command's request; may be null
 */
public record Decision<T, A>(Kind kind, List<T> records, List<Runnable> changes, List<Runnable> commitActions,
        List<DeferredResponse> deferredResponses, boolean isDeferred, @Nullable A response) {

    /** The estimated work to write or load a record, in the units of {@code seedlog.event.loop.max.work}. */
    public static final long WORK_PER_RECORD = 5_000;

    /** Specifies how a decision's records are batched and when its response is sent. */
    public enum Kind {
        /** All records are in one batch, so that all or none survive. The response waits for their commit. */
        ATOMIC,
        /** The records may be in several batches. The response waits for the last. */
        SPLITTABLE,
        /** No records. The response waits until the state that it was read from is committed. */
        READ,
        /** No records, and the response does not depend on uncommitted state: it is sent immediately. */
        IMMEDIATE
    }

    /**
     * The response to a deferred request.
     *
     * @param request the {@link DecisionPoint#request()} of the request
     * @param response the response, or null if the request failed
     * @param rejection the error, or null if the request succeeded
     */
    public record DeferredResponse(long request, @Nullable Object response, @Nullable Rejection rejection) {
    }

    /** A decision whose records must be in one batch. Without records it is a read. */
    public static <T, A> Decision<T, A> atomic(List<T> records, @Nullable A response) {
        return of(records.isEmpty() ? Kind.READ : Kind.ATOMIC, records, response);
    }

    /** A decision whose records may be in several batches. Without records it is a read. */
    public static <T, A> Decision<T, A> splittable(List<T> records, @Nullable A response) {
        return of(records.isEmpty() ? Kind.READ : Kind.SPLITTABLE, records, response);
    }

    /** A response that was read from the state. */
    public static <T, A> Decision<T, A> read(@Nullable A response) {
        return of(Kind.READ, List.of(), response);
    }

    /** A response that waits for nothing. */
    public static <T, A> Decision<T, A> immediate(@Nullable A response) {
        return of(Kind.IMMEDIATE, List.of(), response);
    }

    private static <T, A> Decision<T, A> of(Kind kind, List<T> records, @Nullable A response) {
        return new Decision<>(kind, List.copyOf(records), List.of(), List.of(), List.of(), false, response);
    }
}
