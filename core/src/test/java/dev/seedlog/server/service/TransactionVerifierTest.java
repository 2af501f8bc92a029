package dev.seedlog.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.log.Batches;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.LedTopic;
import dev.seedlog.replica.leader.TransactionVerification;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class TransactionVerifierTest {

    private static final int COORDINATOR = 3;

    private final LedTopic topic = new LedTopic(2, 1);
    private final Clock clock = topic.clock();
    private final Coordinator coordinator = new Coordinator();
    private final List<ErrorCode> decided = new ArrayList<>();
    private MetadataImage image = withCoordinator();
    private final TransactionVerifier verifier = new TransactionVerifier(
            new ShardEnv(clock, topic.timers(), null, null, null, null, Faults.NONE, Probes.NONE), coordinator,
            () -> image, config("add.partitions.to.txn.retry.backoff.ms", "20",
                    "add.partitions.to.txn.retry.backoff.max.ms", "100"));

    @Test
    void oneRequestHasAllPartitions() {
        verify(TransactionProtocol.IMPLICIT, 0, 1);
        AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction asked = coordinator.asked.get(0).transactions().get(0);
        assertEquals(List.of(0, 1), asked.topics().get(0).partitions());
        assertEquals(false, asked.verifyOnly());
        coordinator.respond(ErrorCode.NONE);
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), decided);
        verify(TransactionProtocol.VERIFIED, 0);
        assertTrue(coordinator.asked.get(1).transactions().get(0).verifyOnly());
    }

    @Test
    void retriesWhileTheLastTransactionCompletes() {
        verify(TransactionProtocol.IMPLICIT, 0);
        for (int i = 1; i <= 5; i++) {
            coordinator.respond(ErrorCode.CONCURRENT_TRANSACTIONS);
            assertEquals(i, coordinator.asked.size());
            topic.passMillis(20);
            assertEquals(i + 1, coordinator.asked.size());
        }
        assertEquals(List.of(), decided);
        coordinator.respond(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertEquals(List.of(ErrorCode.CONCURRENT_TRANSACTIONS), decided, "the client tries again");
        topic.passMillis(20);
        assertEquals(6, coordinator.asked.size());
    }

    @Test
    void clientsGetErrorsThatTheyUnderstand() {
        for (TransactionProtocol protocol : TransactionProtocol.values()) {
            verify(protocol, 0);
            coordinator.respond(ErrorCode.TRANSACTION_ABORTABLE);
        }
        verify(TransactionProtocol.VERIFIED, 0);
        coordinator.respond(ErrorCode.PRODUCER_FENCED);
        assertEquals(List.of(ErrorCode.INVALID_TXN_STATE, ErrorCode.TRANSACTION_ABORTABLE,
                ErrorCode.TRANSACTION_ABORTABLE, ErrorCode.INVALID_PRODUCER_EPOCH), decided);
    }

    @Test
    void anOlderClientGetsAnErrorThatItRetriesWhileTheLastTransactionCompletes() {
        verify(TransactionProtocol.VERIFIED_ABORTABLE, 0);
        coordinator.respond(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertEquals(List.of(ErrorCode.NOT_ENOUGH_REPLICAS), decided);
    }

    @Test
    void withoutACoordinatorTheClientTriesAgain() {
        image = MetadataImage.EMPTY;
        verify(TransactionProtocol.VERIFIED, 0);
        topic.passMillis(200);
        assertEquals(List.of(), coordinator.asked);
        assertEquals(List.of(ErrorCode.NOT_ENOUGH_REPLICAS), decided);
    }

    @Test
    void verifiesPartitionsAddedByTheClientOnlyIfEnabled() {
        verifier.configure(config("transaction.partition.verification.enable", "false"));
        verify(TransactionProtocol.VERIFIED, 0);
        assertEquals(List.of(ErrorCode.NONE), decided);
        verify(TransactionProtocol.IMPLICIT, 1);
        assertEquals(1, coordinator.asked.size(), "the transaction must get the partition");
    }

    @Test
    void verificationsAreMeasured() {
        verify(TransactionProtocol.VERIFIED, 0, 1);
        coordinator.respond(ErrorCode.NONE);
        verify(TransactionProtocol.VERIFIED, 0);
        coordinator.respond(ErrorCode.INVALID_TXN_STATE);
        MetricReport report = new MetricReport();
        verifier.report(report);
        String metric = "kafka.server:type=AddPartitionsToTxnManager,name=";
        assertEquals(Map.of(metric + "VerificationTimeMs", 3.0, metric + "VerificationFailureRate", 1.0),
                MetricNumbers.of(report));
    }

    private void verify(TransactionProtocol protocol, int... partitions) {
        List<TransactionVerifier.Question> questions = new ArrayList<>();
        UnsafeBuffer batch = Batches.at(0).producer(5, 0, 0).transactional().records(1, 1);
        for (int partition : partitions) {
            TransactionVerification verification = topic.replicas().find(LedTopic.ID, partition).leader()
                    .verificationOf(new BufferSlice(batch, 0, batch.capacity()),
                            protocol == TransactionProtocol.IMPLICIT);
            verification.await(decided::add);
            questions.add(new TransactionVerifier.Question("orders", partition, verification));
        }
        verifier.verify("t", protocol, questions);
    }

    private static Config config(String... namesAndValues) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            entries.add(new ConfigEntry(namesAndValues[i], namesAndValues[i + 1], "test"));
        }
        return Config.of(entries);
    }

    private static MetadataImage withCoordinator() {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY, new RecordApplier(SupportedFeatures.CURRENT));
        Uuid id = new Uuid(7, 7);
        delta.apply(MetadataRecord.of(TopicRecord.builder().name("__transaction_state").topicId(id).build()), 0);
        delta.apply(MetadataRecord.of(PartitionRecord.builder().topicId(id).partitionId(0)
                .replicas(List.of(COORDINATOR)).isr(List.of(COORDINATOR)).leader(COORDINATOR)
                .directories(List.of(Uuid.ZERO)).build()), 1);
        return delta.after();
    }

    /** A coordinator that responds when the test says so. */
    private static final class Coordinator implements BrokerRequests {
        private final List<AddPartitionsToTxnRequest> asked = new ArrayList<>();
        private Consumer<WireMessage> reply;

        @Override
        public <A extends WireMessage> void send(int brokerId, Api api, short version, WireMessage request,
                RequestReader<A> responses, long timeoutMs, Reply<A> newReply) {
            assertEquals(COORDINATOR, brokerId);
            asked.add((AddPartitionsToTxnRequest) request);
            reply = response -> newReply.respond(responses.read(
                    new WireReader().wrap(BufferSlice.of(response.toBytes(version))), version));
        }

        /** Gives all partitions this result. */
        void respond(ErrorCode error) {
            List<AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult> topics = new ArrayList<>();
            for (var topic : asked.getLast().transactions().get(0).topics()) {
                topics.add(AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult.builder().name(topic.name())
                        .resultsByPartition(topic.partitions().stream()
                                .map(partition -> AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult.builder()
                                        .partitionIndex(partition).partitionErrorCode(error.code()).build())
                                .toList())
                        .build());
            }
            reply.accept(AddPartitionsToTxnResponse.builder().resultsByTransaction(List.of(
                    AddPartitionsToTxnResponse.AddPartitionsToTxnResult.builder().transactionalId("t")
                            .topicResults(topics).build()))
                    .build());
        }
    }
}
