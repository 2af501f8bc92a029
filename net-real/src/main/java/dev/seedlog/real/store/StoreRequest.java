package dev.seedlog.real.store;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.base.Inbox;
import java.util.ServiceConfigurationError;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs a blocking object store call on a helper thread on behalf of a shard. A timer on the shard enforces the timeout,
 * whether the call is still queued or already running.
 *
 * @param <T> the result of the call
 */
final class StoreRequest<T> {
    private final String url;
    private final int timeoutMs;
    private final ThreadPoolExecutor threads;
    private final Inbox inbox;
    private final StoreDone<T> done;
    private final FutureTask<Boolean> task;
    private final Timer timer;

    StoreRequest(String url, int timeoutMs, ThreadPoolExecutor threads, Inbox inbox, Timers timers, Supplier<T> call,
            StoreDone<T> done) {
        this.url = url;
        this.timeoutMs = timeoutMs;
        this.threads = threads;
        this.inbox = inbox;
        this.done = done;
        this.task = new FutureTask<>(() -> run(call), true);
        this.timer = timers.create("object store request", this::timeOut);
    }

    /** Queues the call in the next turn, because nothing is sent before the writes of its turn have returned. */
    void start() {
        timer.startIn(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        inbox.post(() -> {
            if (!threads.isShutdown()) {
                threads.execute(task);
            }
        });
    }

    private void run(Supplier<T> call) {
        try {
            T result = call.get();
            deliver(() -> done.onSuccess(result));
        } catch (StoreException e) {
            deliverFailure(e.kind(), String.valueOf(e.getMessage()));
        } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
            deliverFailure(StoreError.Kind.UNAVAILABLE, e.toString());
        }
    }

    private void deliverFailure(StoreError.Kind kind, String reason) {
        deliver(() -> done.onFailure(new StoreError(kind, url, reason)));
    }

    private void deliver(Runnable result) {
        inbox.post(() -> {
            if (timer.armed()) {
                timer.stop();
                result.run();
            }
        });
    }

    private void timeOut() {
        task.cancel(true);
        boolean wasQueued = threads.remove(task);
        done.onFailure(new StoreError(StoreError.Kind.UNAVAILABLE, url, "no response within " + timeoutMs + " ms"
                + (wasQueued ? "; the request was still queued behind earlier requests" : "")));
    }
}
