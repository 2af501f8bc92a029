package dev.seedlog.server.metrics;

import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.RequestTimes;
import dev.seedlog.wire.ErrorCode;
import java.util.function.LongSupplier;

/** Request metrics for one API on a shard ({@code kafka.network:type=RequestMetrics}). */
final class ApiMetrics {

    private static final double MS_PER_MICRO = 1e-3;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long MICROS_PER_MS = 1_000;
    /** The code of UNKNOWN_SERVER_ERROR is -1. */
    private static final int LOWEST_ERROR = -1;

    private final LongSupplier nanoTime;
    private final MetricHistogram queue;
    private final MetricHistogram local;
    private final MetricHistogram remote;
    private final MetricHistogram throttle;
    private final MetricHistogram responseQueue;
    private final MetricHistogram responseSend;
    private final MetricHistogram total;
    private final MetricHistogram sizes;
    private Meter[] byVersion = new Meter[0];
    private Meter[] byError = new Meter[0];

    ApiMetrics(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.queue = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.local = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.remote = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.throttle = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.responseQueue = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.responseSend = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.total = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.sizes = new MetricHistogram(1, nanoTime);
    }

    /**
     * Counts a request.
     *
     * @param earlierSentNanos when the response before it was sent
     * @param nowNanos when the response was handed to the network
     */
    void count(int version, int throttleTimeMs, RequestTimes times, long earlierSentNanos, long nowNanos) {
        byVersion = count(byVersion, version);
        record(queue, times.queueNanos());
        record(local, times.localNanos());
        record(remote, times.remoteNanos());
        throttle.record(throttleTimeMs * MICROS_PER_MS);
        record(responseQueue, times.responseQueueNanos(earlierSentNanos));
        record(responseSend, times.responseSendNanos(earlierSentNanos, nowNanos));
        record(total, times.totalNanos(nowNanos));
        sizes.record(times.sizeBytes());
    }

    private static void record(MetricHistogram histogram, long nanos) {
        histogram.record(nanos / NANOS_PER_MICRO);
    }

    /** Counts an error code of a response, also NONE. */
    void countError(short code) {
        byError = count(byError, Math.max(0, code - LOWEST_ERROR));
    }

    private Meter[] count(Meter[] meters, int place) {
        Meter[] all = meters;
        if (place >= meters.length) {
            all = new Meter[place + 1];
            System.arraycopy(meters, 0, all, 0, meters.length);
        }
        if (all[place] == null) {
            all[place] = new Meter("requests", nanoTime);
        }
        all[place].mark();
        return all;
    }

    /** Reports the requests under the name of an API. */
    void report(String request, MetricReport report) {
        MetricName requests = name("RequestsPerSec", request);
        for (int i = 0; i < byVersion.length; i++) {
            if (byVersion[i] != null) {
                report.add(requests.with("version", String.valueOf(i)), byVersion[i]);
            }
        }
        MetricName errors = name("ErrorsPerSec", request);
        for (int i = 0; i < byError.length; i++) {
            if (byError[i] != null) {
                report.add(errors.with("error", ErrorCode.forCode((short) (i + LOWEST_ERROR)).name()), byError[i]);
            }
        }
        report.add(name("RequestQueueTimeMs", request), queue);
        report.add(name("LocalTimeMs", request), local);
        report.add(name("RemoteTimeMs", request), remote);
        report.add(name("ThrottleTimeMs", request), throttle);
        report.add(name("ResponseQueueTimeMs", request), responseQueue);
        report.add(name("ResponseSendTimeMs", request), responseSend);
        report.add(name("TotalTimeMs", request), total);
        report.add(name("RequestBytes", request), sizes);
    }

    private static MetricName name(String metric, String request) {
        return MetricName.of("kafka.network", "RequestMetrics", metric, "request", request);
    }
}
