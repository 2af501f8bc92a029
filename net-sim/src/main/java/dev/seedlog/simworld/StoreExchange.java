package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.engine.Trace;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.SimObjectStore.RequestKind;
import dev.seedlog.simworld.store.StoreFaults;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one object store request and its response, and injects the faults that apply to all request types. The
 * request is sent at the end of the current event loop iteration. After that, it proceeds even if the sender crashes.
 *
 * @param <T> the result of the request
 */
final class StoreExchange<T> {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long MIN_LATENCY_NANOS = 500_000;
    private static final long MAX_LATENCY_NANOS = 10_000_000;

    private final SimObjectStore store;
    private final SimObjectStore view;
    private final SimContext context;
    private final RandomSource random;
    private final NetworkIo io;
    private final RequestKind kind;
    private final String url;
    /** Null after the response or the timeout. */
    private @Nullable StoreDone<T> done;
    private long responseDelayNanos;

    StoreExchange(SimObjectStore store, NetworkIo io, RequestKind kind, String url, StoreDone<T> done) {
        this.store = store;
        this.view = store.route(io.process().machine().host());
        this.context = store.context();
        this.random = store.random();
        this.io = io;
        this.kind = kind;
        this.url = url;
        this.done = done;
    }

    /** The object store that the request reads or writes. */
    SimObjectStore view() {
        return view;
    }

    String url() {
        return url;
    }

    /** Sends the request. {@code serve} runs at the object store unless a fault prevents it, and must respond. */
    void send(int timeoutMs, Consumer<StoreExchange<T>> serve) {
        long timeoutNanos = timeoutMs * NANOS_PER_MS;
        context.in(timeoutNanos, () -> deliverFailure(
                new StoreError(StoreError.Kind.UNAVAILABLE, url, "no response within " + timeoutMs + " ms")));
        io.addOutput(() -> {
            store.requestSent(kind);
            io.trace().note(Trace.Kind.STORE_REQUEST, kind.ordinal(), url.hashCode(), url);
            context.in(generateRequestNanos(timeoutNanos), () -> arrive(serve));
        });
    }

    private long generateRequestNanos(long timeoutNanos) {
        StoreFaults late = kind.isWrite() ? generate(StoreFault.LATE_WRITE) : null;
        if (late != null) {
            return timeoutNanos + RandomValues.between(random, 1, late.maxLatenessNanos());
        }
        StoreFaults slow = generate(StoreFault.DELAY);
        long delayNanos = slow == null ? 0 : RandomValues.between(random, 0, slow.maxDelayNanos());
        responseDelayNanos = RandomValues.between(random, 0, delayNanos);
        return generateLatencyNanos() + delayNanos - responseDelayNanos;
    }

    private long generateLatencyNanos() {
        return RandomValues.between(random, MIN_LATENCY_NANOS, MAX_LATENCY_NANOS);
    }

    private void arrive(Consumer<StoreExchange<T>> serve) {
        store.requestArrived(kind);
        if (isHitBy(StoreFault.OUTAGE)) {
            if (random.nextInt(2) == 0) {
                fail(StoreError.Kind.UNAVAILABLE, "the connection was refused");
            }
        } else if (isHitBy(StoreFault.REJECTION)) {
            fail(StoreError.Kind.REJECTED, "the bucket does not exist, or the key is wrong");
        } else if (isHitBy(StoreFault.THROTTLING)) {
            fail(StoreError.Kind.THROTTLED, "the object store is throttling requests");
        } else if (kind.needsSpace() && isHitBy(StoreFault.FULL)) {
            fail(StoreError.Kind.REJECTED, "the object store is full");
        } else {
            serve.accept(this);
        }
    }

    /** Decides whether a fault hits this request. */
    boolean isHitBy(StoreFault fault) {
        return generate(fault) != null;
    }

    private @Nullable StoreFaults generate(StoreFault fault) {
        return store.generateFault(fault, io.process().machine().host(), url);
    }

    void succeed(T result) {
        respond(() -> deliver(0, receiver -> receiver.onSuccess(result)));
    }

    void fail(StoreError.Kind error, String reason) {
        respond(() -> deliverFailure(new StoreError(error, url, reason)));
    }

    private void respond(Runnable delivery) {
        if (done != null && !isHitBy(StoreFault.LOST_RESPONSE)) {
            context.in(generateLatencyNanos() + responseDelayNanos, delivery);
        }
    }

    private void deliverFailure(StoreError error) {
        deliver(1 + error.kind().ordinal(), receiver -> receiver.onFailure(error));
    }

    private void deliver(int tracedOutcome, Consumer<StoreDone<T>> result) {
        StoreDone<T> receiver = done;
        done = null;
        if (receiver != null && io.process().alive()) {
            io.addInput(() -> {
                io.trace().note(Trace.Kind.STORE_RESPONSE, kind.ordinal(), tracedOutcome, url);
                result.accept(receiver);
            });
        }
    }
}
