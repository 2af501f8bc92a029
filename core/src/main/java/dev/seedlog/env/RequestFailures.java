package dev.seedlog.env;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an unexpected exception fails only the current request or stops the node. The outcome depends on
 * whether the code has started to change durable or replicated state.
 *
 * <ul>
 *   <li><b>The request fails</b> if a {@link RuntimeException}, a {@link StackOverflowError} or a {@link LinkageError}
 *       (from a library or JDK service that fails to load on first use) is thrown while the request is decoded,
 *       handled, forwarded, evaluated by a state machine or completed asynchronously, or while the response is encoded.
 *       The client gets UNKNOWN_SERVER_ERROR, or is disconnected if the response has no error code. An exception while
 *       a state machine handles an expired timer does not stop the node either, because client-supplied state may have
 *       caused it. The timer is then retried.
 *   <li><b>The node stops</b> on an {@link InvariantViolation}. Code that changes a log, the Raft state or a replicated
 *       state machine converts every exception to an invariant violation ({@link InvariantViolation#interrupted}),
 *       because the change may be only partly applied. The node also stops on any other {@link Error}, and on an
 *       exception in work that does not serve a request.
 * </ul>
 *
 * <p>A request that fails with an unexpected exception still indicates a bug. The failure is logged and counted, and it
 * fails a simulated run.
 */
public final class RequestFailures {

    private static final Logger LOG = LoggerFactory.getLogger(RequestFailures.class);
    private static final MetricName METRIC = MetricName.of("kafka.server", "RequestFailures", "FailedRequestsPerSec");
    private static final int MAX_MESSAGE_CHARS = 300;
    private static final int MAX_FRAMES = 12;

    private final Clock clock;
    private final Probes probes;
    private final Meter failed;
    private final RepeatedEvents lines = new RepeatedEvents(LOG::error);

    /** Starts without failures. The counts of all instances of a node add up to one metric. */
    public RequestFailures(Clock clock, Probes probes) {
        this.clock = clock;
        this.probes = probes;
        this.failed = new Meter("requests", clock::nanoTime);
    }

    /**
     * Logs and counts an exception, after which the caller fails the request. Repetitions are logged once a minute.
     *
     * @param work what has failed, such as {@code Metadata version 12}; it has no text of a client
     * @param source where the work came from, such as the address of the client
     * @throws InvariantViolation if the exception is one, so that the node stops
     */
    public void contain(String work, Object source, Throwable cause) {
        if (cause instanceof InvariantViolation violation) {
            throw violation;
        }
        failed.mark();
        lines.add(clock.nanoTime(), work + " failed with " + cause.getClass().getName(),
                " (from " + source + "); this is a bug, please report it: " + describe(cause));
        probes.requestFailed(cause);
    }

    /** The message and the innermost frames on one line. The message may quote a client. */
    private static String describe(Throwable cause) {
        StringBuilder line = new StringBuilder();
        String message = String.valueOf(cause.getMessage());
        for (int i = 0; i < Math.min(message.length(), MAX_MESSAGE_CHARS); i++) {
            line.append(Character.isISOControl(message.charAt(i)) ? ' ' : message.charAt(i));
        }
        StackTraceElement[] frames = cause.getStackTrace();
        for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
            line.append(" at ").append(frames[i]);
        }
        return line.toString();
    }

    /** Reports the failed requests. */
    public void report(MetricReport report) {
        report.add(METRIC, failed);
    }
}
