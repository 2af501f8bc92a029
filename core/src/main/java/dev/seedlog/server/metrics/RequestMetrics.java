package dev.seedlog.server.metrics;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.RequestTimes;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.ErrorCounter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Per-API request metrics for a shard. A request that has no response (acks=0) is counted once it has been handled. A
 * request is not counted if its connection closes first.
 *
 * <p>The latency metrics use Kafka's names. RequestQueueTimeMs is the time spent waiting for earlier requests in the
 * same event loop iteration. LocalTimeMs is the time to read, decrypt and handle the request on the connection's shard.
 * Work done on other shards is included in RemoteTimeMs.
 */
public final class RequestMetrics {

    private final Clock clock;
    private final ApiMetrics[] byApi = new ApiMetrics[Api.values().length];
    private final ApiMetrics followerFetches;
    private final ErrorCounter errors = this::countError;
    @LateInit
    private ApiMetrics counted;
    private int sizeBytes;
    private long startNanos;
    private long lastSentNanos;
    /** The last reading of the clock. Reading it costs more than all counting, so no moment is read twice. */
    private long nowNanos;
    private @Nullable RequestTimes inHandler;

    /** Starts without requests. */
    public RequestMetrics(Clock clock) {
        this.clock = clock;
        this.lastSentNanos = now();
        this.followerFetches = new ApiMetrics(clock::nanoTime);
    }

    /** Reports the number of requests of an API that wait for their response. */
    public static void reportWaiting(MetricReport report, Api api, long count) {
        for (String name : List.of("NumDelayedOperations", "PurgatorySize")) {
            report.gauge(MetricName.of("kafka.server", "DelayedOperationPurgatory", name, "delayedOperation",
                    api.apiName()), count);
        }
    }

    private void countError(short code) {
        counted.countError(code);
    }

    private long now() {
        nowNanos = clock.workNanos();
        return nowNanos;
    }

    /**
     * Records that a frame was received. Handling is timed from the start of the event loop iteration or the end of the
     * previous request, whichever is later.
     */
    public void received(int frameBytes) {
        sizeBytes = frameBytes;
        startNanos = Math.max(clock.nanoTime(), nowNanos);
        inHandler = null;
    }

    /** The request in the frame was decoded. */
    public void begin(RequestContext context) {
        inHandler = new RequestTimes(sizeBytes, clock.nanoTime(), startNanos);
        context.times(inHandler);
    }

    /** The handler of the request has returned. */
    public void handled() {
        if (inHandler != null && !inHandler.isHandled()) {
            inHandler.handled(now());
        }
    }

    /** The response to a request is complete. */
    public void responded(RequestContext context) {
        requireNonNull(context.times()).responded(now());
    }

    /** The response was handed to the network. */
    public void sent(RequestContext context) {
        counted = metricsOf(context);
        counted.count(context.version(), context.throttleTimeMs(), requireNonNull(context.times()), lastSentNanos,
                now());
        lastSentNanos = nowNanos;
        if (context.response() == null) {
            counted.countError(ErrorCode.NONE.code());
        } else {
            context.response().countErrors(errors);
        }
    }

    private ApiMetrics metricsOf(RequestContext context) {
        if (requireNonNull(context.times()).isOfFollower()) {
            return followerFetches;
        }
        ApiMetrics found = byApi[context.api().ordinal()];
        if (found == null) {
            found = new ApiMetrics(clock::nanoTime);
            byApi[context.api().ordinal()] = found;
        }
        return found;
    }

    /** Reports the requests. Fetches of consumers and of followers are reported apart and together. */
    public void report(MetricReport report) {
        for (Api api : Api.values()) {
            ApiMetrics metrics = byApi[api.ordinal()];
            if (metrics != null) {
                metrics.report(api.apiName(), report);
            }
        }
        if (byApi[Api.FETCH.ordinal()] != null) {
            byApi[Api.FETCH.ordinal()].report("FetchConsumer", report);
        }
        followerFetches.report("FetchFollower", report);
        followerFetches.report(Api.FETCH.apiName(), report);
    }
}
