package dev.seedlog.server.service;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.leader.TransactionVerification;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies with the transaction coordinators that partitions belong to open transactions (KIP-890). For clients that do
 * not send AddPartitionsToTxn themselves, the broker's request also adds the partitions to the transaction.
 */
public final class TransactionVerifier {

    private static final short VERSION = 5;
    /** Clients retry several times within the shortest usual transaction timeout, the ten seconds of Kafka Streams. */
    private static final long TIMEOUT_MS = 5_000;
    /** The markers of a transaction are written within about a millisecond, unless a broker is slow or gone. */
    private static final long FIRST_RETRY_NANOS = 1_000_000;

    /** A partition to verify, and the pending verification that receives the result. */
    public record Question(String topic, int partition, TransactionVerification verification) {
    }

    private final BrokerRequests brokers;
    private final MetadataView metadata;
    private final ShardEnv env;
    private final long retryNanos;
    private final long maxRetryNanos;
    private final MetricHistogram times;
    private final Meter failures;
    private boolean isEnabled;

    public TransactionVerifier(ShardEnv env, BrokerRequests brokers, MetadataView metadata, Config config) {
        this.env = env;
        this.brokers = brokers;
        this.metadata = metadata;
        this.retryNanos = Nanos.ofMillis(config.getInt(BrokerConfigKeys.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS));
        this.maxRetryNanos =
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MAX_MS));
        this.times = new MetricHistogram(1, env.clock()::nanoTime);
        this.failures = new Meter("failures", env.clock()::nanoTime);
        configure(config);
    }

    /** Reports how long verifications take, and how many fail. */
    public void report(MetricReport report) {
        report.add(MetricName.of("kafka.server", "AddPartitionsToTxnManager", "VerificationTimeMs"), times);
        report.add(MetricName.of("kafka.server", "AddPartitionsToTxnManager", "VerificationFailureRate"), failures);
    }

    /** Applies the settings that can change while the broker runs. */
    public void configure(Config config) {
        isEnabled = config.getBoolean(BrokerConfigKeys.TRANSACTION_PARTITION_VERIFICATION_ENABLE);
    }

    /** Verifies the partitions of a transaction. Most retriable errors become NOT_ENOUGH_REPLICAS. */
    public void verify(String transactionalId, TransactionProtocol protocol, List<Question> questions) {
        // transaction.partition.verification.enable concerns only clients that add partitions themselves.
        if (isEnabled || protocol == TransactionProtocol.IMPLICIT) {
            new Attempts(transactionalId, protocol, questions).send();
        } else {
            questions.forEach(question -> question.verification.decide(ErrorCode.NONE, false));
        }
    }

    private int coordinatorOf(String transactionalId) {
        TopicImage topic = metadata.image().topics().topic(InternalTopics.TRANSACTION_STATE);
        PartitionImage partition = topic == null ? null
                : topic.partition(CoordinatorRuntime.partitionFor(transactionalId, topic.partitionCount()));
        return partition == null ? PartitionImage.NO_LEADER : partition.leader();
    }

    private static boolean isRetriable(ErrorCode error) {
        return error.isRetriable() || error == ErrorCode.BROKER_NOT_AVAILABLE
                || error == ErrorCode.OPERATION_NOT_ATTEMPTED;
    }

    /**
     * One verification request, which is retried after retriable errors or while the previous transaction is
     * completing.
     */
    private final class Attempts implements Reply<AddPartitionsToTxnResponse> {
        private final String transactionalId;
        private final TransactionProtocol protocol;
        private final List<Question> questions;
        private final long startNanos = env.clock().nanoTime();
        private final long lastRetryNanos = startNanos + maxRetryNanos;
        private long pauseNanos = Math.min(FIRST_RETRY_NANOS, retryNanos);
        private @Nullable Timer retry;

        private Attempts(String transactionalId, TransactionProtocol protocol, List<Question> questions) {
            this.transactionalId = transactionalId;
            this.protocol = protocol;
            this.questions = questions;
        }

        void send() {
            int coordinator = coordinatorOf(transactionalId);
            if (coordinator == PartitionImage.NO_LEADER) {
                reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            } else {
                brokers.send(coordinator, Api.ADD_PARTITIONS_TO_TXN, VERSION, request(),
                        AddPartitionsToTxnResponse::read, TIMEOUT_MS, this);
            }
        }

        private AddPartitionsToTxnRequest request() {
            Map<String, List<Integer>> partitions = new LinkedHashMap<>();
            for (Question question : questions) {
                partitions.computeIfAbsent(question.topic, topic -> new ArrayList<>()).add(question.partition);
            }
            List<AddPartitionsToTxnTopic> topics = new ArrayList<>(partitions.size());
            partitions.forEach((topic, ofTopic) -> topics
                    .add(AddPartitionsToTxnTopic.builder().name(topic).partitions(ofTopic).build()));
            TransactionVerification first = questions.get(0).verification;
            return AddPartitionsToTxnRequest.builder().transactions(List.of(
                    AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction.builder().transactionalId(transactionalId)
                            .producerId(first.producerId()).producerEpoch(first.producerEpoch())
                            .verifyOnly(protocol != TransactionProtocol.IMPLICIT).topics(topics).build()))
                    .build();
        }

        @Override
        public void respond(AddPartitionsToTxnResponse response) {
            ErrorCode failure = ErrorCode.forCode(response.errorCode());
            if (failure != ErrorCode.NONE) {
                reject(Rejection.of(failure));
                return;
            }
            List<ErrorCode> errors = new ArrayList<>(questions.size());
            for (Question question : questions) {
                errors.add(errorOf(question, response));
            }
            // A client on the original protocol may have ended this transaction, and the next one has the same epoch.
            boolean isEarly = protocol == TransactionProtocol.IMPLICIT
                    && errors.contains(ErrorCode.CONCURRENT_TRANSACTIONS);
            if (!isEarly || !retryLater()) {
                for (int i = 0; i < errors.size(); i++) {
                    decide(questions.get(i), errors.get(i));
                }
            }
        }

        @Override
        public void reject(Rejection rejection) {
            if (!isRetriable(rejection.error()) || !retryLater()) {
                questions.forEach(question -> decide(question, rejection.error()));
            }
        }

        private boolean retryLater() {
            // Retries end after add.partitions.to.txn.retry.backoff.max.ms.
            if (env.clock().nanoTime() + pauseNanos > lastRetryNanos) {
                return false;
            }
            env.probes().hit("broker.verification.retried");
            if (retry == null) {
                retry = env.timers().create("transaction verification", this::send);
            }
            retry.startIn(pauseNanos);
            // The pause doubles up to add.partitions.to.txn.retry.backoff.ms.
            pauseNanos = Math.min(2 * pauseNanos, retryNanos);
            return true;
        }

        /** A partition that is missing in the response does not belong to the transaction. */
        private ErrorCode errorOf(Question question, AddPartitionsToTxnResponse response) {
            TransactionVerification first = questions.get(0).verification;
            if (question.verification.producerId() != first.producerId()
                    || question.verification.producerEpoch() != first.producerEpoch()) {
                return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
            }
            for (var transaction : response.resultsByTransaction()) {
                for (var topic : transaction.topicResults()) {
                    for (var partition : topic.resultsByPartition()) {
                        if (partition.partitionIndex() == question.partition && topic.name().equals(question.topic)) {
                            return ErrorCode.forCode(partition.partitionErrorCode());
                        }
                    }
                }
            }
            return ErrorCode.INVALID_TXN_STATE;
        }

        private void decide(Question question, ErrorCode error) {
            times.record(Nanos.toMillis(env.clock().nanoTime() - startNanos));
            if (error != ErrorCode.NONE) {
                failures.mark();
            }
            question.verification.decide(known(error), isRetriable(error));
        }

        /** The error that the client understands. */
        private ErrorCode known(ErrorCode error) {
            return switch (error) {
                case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
                case CLUSTER_AUTHORIZATION_FAILED -> ErrorCode.INVALID_TXN_STATE;
                case TRANSACTION_ABORTABLE ->
                        protocol == TransactionProtocol.VERIFIED ? ErrorCode.INVALID_TXN_STATE : error;
                case CONCURRENT_TRANSACTIONS ->
                        protocol == TransactionProtocol.IMPLICIT ? error : ErrorCode.NOT_ENOUGH_REPLICAS;
                default -> isRetriable(error) ? ErrorCode.NOT_ENOUGH_REPLICAS : error;
            };
        }
    }
}
