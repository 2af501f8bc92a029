package dev.seedlog.server.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.request.RequestReader;
import dev.seedlog.txn.MarkerSender;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionState;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MarkerDeliveryTest {

    private static final Uuid ORDERS = new Uuid(1, 1);

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private final List<String> completed = new ArrayList<>();
    private final ArrayDeque<ErrorCode> rejectedCompletions = new ArrayDeque<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private final MarkerDelivery delivery = new MarkerDelivery(
            new ShardEnv(clock, timers, null, null, null, null, Faults.NONE, Probes.NONE), new Brokers(), () -> image,
            this::complete);
    private final MarkerSender sender = delivery.newSender();

    private record Sent(int broker, WriteTxnMarkersRequest request, Reply<WriteTxnMarkersResponse> reply) {

        /** Responds with one error for all partitions of a topic. */
        void respond(ErrorCode error) {
            reply.respond(WriteTxnMarkersResponse.builder()
                    .markers(request.markers().stream().map(marker -> WriteTxnMarkersResponse.WritableTxnMarkerResult
                            .builder().producerId(marker.producerId())
                            .topics(marker.topics().stream().map(topic -> result(topic, error)).toList()).build())
                            .toList())
                    .build());
        }

        private static WriteTxnMarkersResponse.WritableTxnMarkerTopicResult result(
                WriteTxnMarkersRequest.WritableTxnMarkerTopic topic, ErrorCode error) {
            return WriteTxnMarkersResponse.WritableTxnMarkerTopicResult.builder().name(topic.name())
                    .partitions(
                            topic.partitionIndexes().stream()
                                    .map(partition -> WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult.builder()
                                            .partitionIndex(partition).errorCode(error.code()).build())
                                    .toList())
                    .build();
        }
    }

    private final class Brokers implements BrokerRequests {
        @Override
        @SuppressWarnings("unchecked")
        public <A extends WireMessage> void send(int brokerId, Api api, short version, WireMessage request,
                RequestReader<A> responses, long timeoutMs, Reply<A> reply) {
            sent.add(new Sent(brokerId, (WriteTxnMarkersRequest) request, (Reply<WriteTxnMarkersResponse>) reply));
        }
    }

    MarkerDeliveryTest() {
        follow(TopicRecord.builder().name("orders").topicId(ORDERS).build());
        lead(0, 1);
        lead(1, 2);
    }

    private void complete(Transaction transaction, Reply<Void> reply) {
        completed.add(transaction.transactionalId());
        if (rejectedCompletions.isEmpty()) {
            reply.respond(null);
        } else {
            reply.reject(Rejection.of(rejectedCompletions.poll()));
        }
    }

    private void follow(WireMessage record) {
        MetadataDelta delta = new MetadataDelta(image, new RecordApplier(SupportedFeatures.CURRENT));
        delta.apply(MetadataRecord.of(record), 1);
        image = delta.after();
    }

    private void lead(int partition, int broker) {
        follow(PartitionRecord.builder().topicId(ORDERS).partitionId(partition).replicas(IntList.of(1, 2))
                .isr(IntList.of(1, 2)).leader(broker).directories(List.of(Uuid.ZERO, Uuid.ZERO)).build());
    }

    /** A transaction with an outcome on partitions of the topic. */
    private static Transaction prepared(String transactionalId, long producerId, int... partitions) {
        return new Transaction(transactionalId, TransactionLogValue.builder().producerId(producerId)
                .producerEpoch((short) 3).transactionStatus(TransactionState.PREPARE_COMMIT.id())
                .transactionPartitions(List.of(TransactionLogValue.PartitionsSchema.builder().topic("orders")
                        .partitionIds(IntList.of(partitions)).build()))
                .build());
    }

    private void pass(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
    }

    @Test
    void eachLeaderGetsTheMarkersOfATurnInOneRequest() {
        sender.send(prepared("a", 10, 0, 1), 7);
        sender.send(prepared("b", 11, 1), 7);
        pass(1);
        assertEquals(List.of(1, 2), sent.stream().map(Sent::broker).toList());
        Sent first = sent.poll();
        Sent second = sent.poll();
        assertEquals(1, first.request().markers().size());
        assertEquals(7, first.request().markers().get(0).coordinatorEpoch());
        assertEquals(2, second.request().markers().size());
        second.respond(ErrorCode.NONE);
        assertEquals(List.of("b"), completed);
        first.respond(ErrorCode.NONE);
        assertEquals(List.of("b", "a"), completed);
    }

    /** KAFKA-19999: a marker without a response is sent again. The partition accepts the repetition. */
    @Test
    void aMarkerIsSentUntilItIsWritten() {
        sender.send(prepared("a", 10, 0), 7);
        pass(1);
        sent.poll().reply().reject(Rejection.of(ErrorCode.NETWORK_EXCEPTION));
        lead(0, 2);
        pass(100);
        assertEquals(2, sent.peek().broker(), "the new leader");
        for (ErrorCode error : List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NOT_ENOUGH_REPLICAS,
                ErrorCode.KAFKA_STORAGE_ERROR, ErrorCode.TRANSACTION_COORDINATOR_FENCED)) {
            sent.poll().respond(error);
            pass(100);
        }
        assertEquals(List.of(), completed);
        sent.poll().respond(ErrorCode.NONE);
        assertEquals(List.of("a"), completed);
    }

    @Test
    void aPartitionWithALaterProducerEpochNeedsNoMarker() {
        sender.send(prepared("a", 10, 0), 7);
        pass(1);
        sent.poll().respond(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertEquals(List.of("a"), completed);
    }

    @Test
    void waitsForLeaderlessPartitionsButNotForDeletedOnes() {
        lead(0, PartitionImage.NO_LEADER);
        sender.send(prepared("a", 10, 0), 7);
        for (int i = 0; i < 3; i++) {
            pass(100);
            assertEquals(List.of(), List.copyOf(sent));
            assertEquals(List.of(), completed);
        }
        follow(RemoveTopicRecord.builder().topicId(ORDERS).build());
        pass(100);
        assertEquals(List.of("a"), completed);
    }

    @Test
    void retriesRejectedCompletions() {
        rejectedCompletions.add(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        sender.send(prepared("a", 10, 0), 7);
        pass(1);
        sent.poll().respond(ErrorCode.NONE);
        pass(100);
        assertEquals(List.of("a", "a"), completed);
        pass(100);
        assertEquals(List.of("a", "a"), completed);
    }

    @Test
    void delayedTransactionsAreCountedByTheirReason() {
        assertEquals(List.of(0.0, 0.0), delayed());
        lead(0, PartitionImage.NO_LEADER);
        sender.send(prepared("a", 10, 0), 7);
        pass(1);
        assertEquals(List.of(1.0, 0.0), delayed());
        rejectedCompletions.add(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        sender.send(prepared("b", 11, 1), 7);
        pass(1);
        sent.poll().respond(ErrorCode.NONE);
        assertEquals(List.of(1.0, 1.0), delayed());
        lead(0, 1);
        pass(100);
        sent.poll().respond(ErrorCode.NONE);
        assertEquals(List.of(0.0, 0.0), delayed());
    }

    private List<Double> delayed() {
        MetricReport report = new MetricReport();
        delivery.report(report);
        Map<String, Double> metrics = MetricNumbers.of(report);
        String name = "kafka.coordinator.transaction:type=TransactionMarkerChannelManager,name=";
        return List.of(metrics.get(name + "UnknownDestinationQueueSize"),
                metrics.get(name + "LogAppendRetryQueueSize"));
    }

    @Test
    void aCoordinatorThatIsReplacedCompletesNothing() {
        MarkerSender other = delivery.newSender();
        sender.send(prepared("a", 10, 0), 7);
        other.send(prepared("b", 11, 0), 7);
        pass(1);
        sender.cancelAll();
        sent.poll().respond(ErrorCode.NONE);
        assertEquals(List.of("b"), completed);
    }
}
