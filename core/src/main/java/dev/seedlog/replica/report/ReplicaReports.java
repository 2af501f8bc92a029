package dev.seedlog.replica.report;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends per-partition reports, such as ISR changes or log directory assignments, to the controller. One request is in
 * flight at a time, and carries the latest report for each partition. The request is retried until the controller
 * responds.
 *
 * @param <V> the per-partition report type
 * @param <A> the response type
 */
abstract class ReplicaReports<V, A> {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReports.class);

    private final String name;
    private final long retryNanos;
    private final Timer retry;
    private final Map<TopicPartitionId, V> waiting = new LinkedHashMap<>();
    private final Map<TopicPartitionId, V> sent = new LinkedHashMap<>();
    private boolean inFlight;
    private boolean stopped;

    ReplicaReports(Timers timers, String name, long retryNanos) {
        this.name = name;
        this.retryNanos = retryNanos;
        // The timer only wakes the event loop; endTurn() sends the request.
        this.retry = timers.create(name + " retry", () -> {});
    }

    /** Sends a request with these reports. */
    abstract void send(Map<TopicPartitionId, V> reports, Reply<A> reply);

    /** The error if the whole request has to be retried, or NONE. */
    abstract ErrorCode errorOf(A response);

    /** Handles a successful response. Reports without a result are passed to {@link #again}. */
    abstract void take(Map<TopicPartitionId, V> said, A response);

    void report(TopicPartitionId partition, V report) {
        waiting.put(partition, report);
    }

    /** Whether this report is in flight. */
    boolean isUnderWay(TopicPartitionId partition, V report) {
        return report.equals(sent.get(partition));
    }

    /** The number of partitions with reports that are not sent yet. */
    int waitingCount() {
        return waiting.size();
    }

    /** The number of reports without a response. */
    public int pendingCount() {
        return waiting.size() + sent.size();
    }

    /** Sends the pending reports, unless a request is in flight. */
    public void endTurn() {
        if (inFlight || stopped || waiting.isEmpty() || retry.armed()) {
            return;
        }
        sent.putAll(waiting);
        waiting.clear();
        inFlight = true;
        send(sent, new Receiver());
    }

    /** Stops permanently. */
    public void stop() {
        stopped = true;
        retry.stop();
        waiting.clear();
        sent.clear();
    }

    /** Retries reports after the backoff, except for partitions that have a newer report. */
    void again(Map<TopicPartitionId, V> reports) {
        reports.forEach(waiting::putIfAbsent);
        retryLater();
    }

    /** Delays the next request by the backoff. */
    void retryLater() {
        retry.startIn(retryNanos);
    }

    private Map<TopicPartitionId, V> takeSent() {
        Map<TopicPartitionId, V> all = new LinkedHashMap<>(sent);
        sent.clear();
        return all;
    }

    private void notSettled(ErrorCode why) {
        LOG.debug("Retrying {}: {}", name, why);
        again(takeSent());
    }

    /** Handles the response. */
    private final class Receiver implements Reply<A> {
        @Override
        public void respond(A response) {
            inFlight = false;
            if (stopped) {
                return;
            }
            ErrorCode error = errorOf(response);
            if (error == ErrorCode.NONE) {
                take(takeSent(), response);
            } else {
                notSettled(error);
            }
        }

        @Override
        public void reject(Rejection rejection) {
            inFlight = false;
            if (!stopped) {
                notSettled(rejection.error());
            }
        }
    }
}
