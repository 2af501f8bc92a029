package dev.seedlog.tier;

import dev.seedlog.env.Timer;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the steps of a background task in later turns, with a backoff after failures, and none after its end. */
final class TaskSteps {
    private final TierContext context;
    private final String name;
    private @Nullable Timer timer;
    private Runnable next = () -> {};
    private int failures;
    private boolean isStopped;

    /**
     * @param name the task's action in log lines and traces, such as {@code upload a segment}
     */
    TaskSteps(TierContext context, String name) {
        this.context = context;
        this.name = name;
    }

    /** The steps after a request. */
    <T extends @Nullable Object> StoreDone<T> then(Consumer<T> onSuccess, Consumer<StoreError> onFailure) {
        return StoreDone.of(result -> run(() -> onSuccess.accept(result)), error -> run(() -> onFailure.accept(error)));
    }

    /** The step after a request that succeeds. After a failure, the task continues with {@code again}. */
    <T extends @Nullable Object> StoreDone<T> thenOrRetry(Consumer<T> onSuccess, Runnable again) {
        return then(onSuccess, error -> retry(error, again));
    }

    /** Runs a step after a delay, instead of one that was scheduled before. */
    void runIn(long delayNanos, Runnable step) {
        if (timer == null) {
            timer = context.env.timers().create(name, () -> run(next));
        }
        next = step;
        timer.startIn(delayNanos);
    }

    /** Logs a failure, and runs a step after the backoff. */
    void retry(StoreError error, Runnable again) {
        logFailure(error);
        retry(again);
    }

    /** The same for an error that is normal for a moment, so that it is only logged if it lasts. */
    void retryQuietly(StoreError error, Runnable again) {
        if (isFailing()) {
            logFailure(error);
        }
        retry(again);
    }

    /** Runs a step after the backoff. Its last quarter is random, so that partitions do not retry together. */
    void retry(Runnable again) {
        long backoffNanos = context.settings.backoffNanosAfter(++failures);
        runIn(backoffNanos - Math.floorMod(context.random.nextLong(), backoffNanos / 4 + 1), again);
    }

    void logFailure(StoreError error) {
        context.logFailure(name, error);
    }

    /** Ends the series of failures. */
    void succeeded() {
        failures = 0;
    }

    boolean isFailing() {
        return failures > 0;
    }

    void stop() {
        isStopped = true;
        cancelScheduled();
    }

    /** Drops the step that {@link #runIn} has scheduled. */
    void cancelScheduled() {
        if (timer != null) {
            timer.stop();
        }
    }

    /** Runs a step now, unless the task has ended. */
    void run(Runnable step) {
        try {
            if (!isStopped) {
                step.run();
            }
        } catch (LogDirectoryOffline e) {
            // The directory's listener ends the roles of its replicas.
        }
    }
}
