package dev.seedlog.quorum;

import dev.seedlog.env.Clock;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.Requester;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Measures the wait time, processing time and timeouts of controller commands. The metric names refer to the Kafka
 * controller's event queue. Seedlog has no such queue: a command waits only to be batched with other commands
 * ({@code controller.quorum.append.linger.ms}).
 */
final class ControllerMetrics {

    private static final double MS_PER_MICRO = 1e-3;
    private static final long NANOS_PER_MICRO = 1_000;

    private final Clock clock;
    private final MetricHistogram waits;
    private final MetricHistogram decisions;
    private long started;
    private long timedOut;
    private long heartbeatsTimedOut;

    ControllerMetrics(Clock clock) {
        this.clock = clock;
        this.waits = new MetricHistogram(MS_PER_MICRO, clock::nanoTime);
        this.decisions = new MetricHistogram(MS_PER_MICRO, clock::nanoTime);
    }

    /** Wraps a command to measure how long it waits, starting now, and how long it runs. */
    Runnable measured(Runnable command) {
        long submitted = clock.workNanos();
        return () -> {
            long start = clock.workNanos();
            started++;
            command.run();
            waits.record((start - submitted) / NANOS_PER_MICRO);
            decisions.record((clock.workNanos() - start) / NANOS_PER_MICRO);
        };
    }

    /** Wraps a reply to count commands that time out before they are committed. */
    <A> Reply<A> counted(Reply<A> reply, boolean isHeartbeat) {
        return new Reply<>() {
            @Override
            public void respond(A response) {
                reply.respond(response);
            }

            @Override
            public void reject(Rejection rejection) {
                if (rejection.error() == ErrorCode.REQUEST_TIMED_OUT) {
                    timedOut++;
                    heartbeatsTimedOut += isHeartbeat ? 1 : 0;
                }
                reply.reject(rejection);
            }

            @Override
            public void whenAbandoned(Runnable action) {
                reply.whenAbandoned(action);
            }

            @Override
            public @Nullable Requester requester() {
                return reply.requester();
            }
        };
    }

    void report(MetricReport report) {
        report.add(name("ControllerEventManager", "EventQueueTimeMs"), waits);
        report.add(name("ControllerEventManager", "EventQueueProcessingTimeMs"), decisions);
        report.gauge(name("KafkaController", "EventQueueOperationsStartedCount"), started);
        report.gauge(name("KafkaController", "EventQueueOperationsTimedOutCount"), timedOut);
        report.gauge(name("KafkaController", "TimedOutBrokerHeartbeatCount"), heartbeatsTimedOut);
    }

    private static MetricName name(String type, String metric) {
        return MetricName.of("kafka.controller", type, metric);
    }
}
