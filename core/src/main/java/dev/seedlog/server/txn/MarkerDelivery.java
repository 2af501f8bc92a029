package dev.seedlog.server.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.txn.MarkerSender;
import dev.seedlog.txn.Transaction;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes the markers of prepared transactions to their partitions, which is the second phase of a commit or abort. Once
 * the last marker is written, the coordinator completes the transaction.
 *
 * <p>The transaction's outcome (commit or abort) is committed to the transaction log before any marker is sent, so
 * marker delivery can be delayed but cannot fail. Each marker is retried until it is written or its topic is deleted.
 * Progress is not persisted: after a failover, the new coordinator finds the prepared transaction in its log and
 * resends all markers.
 *
 * <p>Each marker carries the coordinator epoch. A partition that has seen a higher coordinator epoch rejects the
 * marker, because a deposed coordinator could otherwise end the producer's next transaction.
 *
 * <p>Markers for the same leader in the same event loop iteration are batched into one request.
 */
final class MarkerDelivery {

    private static final short VERSION = 2;
    private static final long TIMEOUT_MS = 10_000;
    private static final long RETRY_NANOS = 100_000_000;

    /** Completes a transaction after all its markers are written. */
    interface Completion {

        void complete(Transaction transaction, Reply<Void> reply);
    }

    private final BrokerRequests brokers;
    private final MetadataView metadata;
    private final ShardEnv env;
    private final Completion completion;
    private final Timer next;
    private final Timer retry;
    private final Set<PendingMarkers> due = new LinkedHashSet<>();
    /** The markers that failed. They are sent again after the retry backoff. */
    private final Set<PendingMarkers> failed = new LinkedHashSet<>();

    MarkerDelivery(ShardEnv env, BrokerRequests brokers, MetadataView metadata, Completion completion) {
        this.env = env;
        this.brokers = brokers;
        this.metadata = metadata;
        this.completion = completion;
        this.next = env.timers().create("transaction markers", this::send);
        this.retry = env.timers().create("transaction markers again", this::retry);
    }

    /** Creates the marker sender for one coordinator's state machine. */
    MarkerSender newSender() {
        Set<PendingMarkers> pending = new LinkedHashSet<>();
        return new MarkerSender() {
            @Override
            public void send(Transaction prepared, int coordinatorEpoch) {
                PendingMarkers markers = new PendingMarkers(pending, prepared, coordinatorEpoch);
                pending.add(markers);
                due.add(markers);
                next.startIn(0);
            }

            @Override
            public void cancelAll() {
                pending.clear();
            }
        };
    }

    /** Reports the transactions whose completion is delayed, and why. */
    void report(MetricReport report) {
        long withoutLeader = 0;
        long unrecorded = 0;
        for (PendingMarkers markers : failed) {
            if (!markers.isDone()) {
                unrecorded += markers.areWritten() ? 1 : 0;
                withoutLeader += markers.awaitsAny(this::hasNoLeader) ? 1 : 0;
            }
        }
        report.gauge(name("UnknownDestinationQueueSize"), withoutLeader);
        report.gauge(name("LogAppendRetryQueueSize"), unrecorded);
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.coordinator.transaction", "TransactionMarkerChannelManager", metric);
    }

    private boolean hasNoLeader(TopicPartition partition) {
        TopicImage topic = metadata.image().topics().topic(partition.topic());
        PartitionImage found = topic == null ? null : topic.partition(partition.partition());
        return found != null && !found.hasLeader();
    }

    private void retry() {
        due.addAll(failed);
        failed.clear();
        send();
    }

    private void retryLater(PendingMarkers markers) {
        env.probes().hit("txn.marker.retried");
        failed.add(markers);
        if (!retry.armed()) {
            retry.startIn(RETRY_NANOS);
        }
    }

    private void send() {
        Map<Integer, MarkerRequest> byLeader = new TreeMap<>();
        List<PendingMarkers> all = List.copyOf(due);
        due.clear();
        for (PendingMarkers markers : all) {
            if (!markers.isDone()) {
                address(markers, byLeader);
                completeIfWritten(markers);
            }
        }
        byLeader.forEach(this::send);
    }

    /** Adds the markers to the requests for the leaders of their partitions. Deleted partitions need none. */
    private void address(PendingMarkers markers, Map<Integer, MarkerRequest> byLeader) {
        for (TopicPartition partition : markers.takeDue()) {
            TopicImage topic = metadata.image().topics().topic(partition.topic());
            PartitionImage found = topic == null ? null : topic.partition(partition.partition());
            if (found == null) {
                markers.written(partition);
            } else if (found.hasLeader()) {
                byLeader.computeIfAbsent(found.leader(), leader -> new MarkerRequest()).add(markers, partition);
            } else {
                markers.failed(partition);
                retryLater(markers);
            }
        }
    }

    private void send(int leader, MarkerRequest request) {
        brokers.send(leader, Api.WRITE_TXN_MARKERS, VERSION, request.toMessage(), WriteTxnMarkersResponse::read,
                TIMEOUT_MS, new Reply<WriteTxnMarkersResponse>() {
                    @Override
                    public void respond(WriteTxnMarkersResponse response) {
                        request.responded(response).forEach(MarkerDelivery.this::retryLater);
                        request.transactions().forEach(MarkerDelivery.this::completeIfWritten);
                    }

                    @Override
                    public void reject(Rejection rejection) {
                        request.failed();
                        request.transactions().forEach(MarkerDelivery.this::retryLater);
                    }
                });
    }

    private void completeIfWritten(PendingMarkers markers) {
        if (markers.isDone() || !markers.areWritten()) {
            return;
        }
        completion.complete(markers.transaction(), new Reply<Void>() {
            @Override
            public void respond(Void nothing) {
                markers.done();
            }

            @Override
            public void reject(Rejection rejection) {
                if (!markers.isDone()) {
                    retryLater(markers);
                }
            }
        });
    }
}
