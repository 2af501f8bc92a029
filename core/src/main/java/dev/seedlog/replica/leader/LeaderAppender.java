package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Probes;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.TimestampType;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.request.TurnBudget;
import dev.seedlog.wire.ErrorCode;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches and transaction markers for all partition leaders on a shard, one batch at a time. It checks
 * min.insync.replicas, the producer's transaction state and the limit on the number of tracked producer ids, and then
 * queues the batch in the log. The append methods are documented in {@link PartitionLeader}.
 */
public final class LeaderAppender {

    private final Clock clock;
    private final Probes probes;
    private final TurnBudget budget;
    private final ProducerBudget producers;
    private final BrokerTopicMetrics topicMetrics;
    private final ProduceMetrics produced;
    private final BatchPreparation withinTurn;
    private final BatchPreparation sliced;
    private final RecordBatch batchView = new RecordBatch();
    private final MutableRecordBatch mutableView = new MutableRecordBatch();
    private final BatchBuilder builder;
    private final RejectedFirstBatches firstBatches = new RejectedFirstBatches();

    public LeaderAppender(Clock clock, Probes probes, Codecs codecs, TurnBudget budget, ProducerBudget producers) {
        this.clock = clock;
        this.probes = probes;
        this.budget = budget;
        this.producers = producers;
        this.topicMetrics = new BrokerTopicMetrics(clock);
        this.produced = new ProduceMetrics(clock, topicMetrics);
        this.withinTurn = new BatchPreparation(codecs, clock, produced, budget, true);
        this.sliced = new BatchPreparation(codecs.second(), clock, produced, budget, false);
        this.builder = new BatchBuilder(codecs);
    }

    /** The shard's work limit per event loop iteration. */
    public TurnBudget budget() {
        return budget;
    }

    /**
     * Prepares to reject a batch because its log does not exist yet, so that no later batch of an idempotent producer
     * overtakes the retry. As in Kafka, other producers' retries can be reordered.
     *
     * @return false if the order cannot be guaranteed, in which case the batch must not be rejected
     */
    public boolean tryExpectRetry(TopicPartitionId id, int leaderEpoch, BufferSlice records) {
        return firstBatches.tryAdd(id, leaderEpoch, records);
    }

    /** The metrics of the shard's topics, in which appends are counted. */
    public BrokerTopicMetrics topicMetrics() {
        return topicMetrics;
    }

    /** Reports the topic, produce, work budget and producer budget metrics. */
    public void report(MetricReport report) {
        topicMetrics.report(report);
        produced.report(report);
        budget.report(report);
        producers.report(report);
    }

    /** Counts a request that has timed out before its batch was replicated. */
    void produceExpired() {
        produced.expired();
    }

    /** The preparation state for the single batch that may span several event loop iterations. */
    BatchPreparation slicedPreparation() {
        return sliced;
    }

    AppendOutcome append(PartitionLeader leader, BufferSlice batch, Acks acks, short produceVersion,
            @Nullable TransactionVerification verification) {
        withinTurn.begin(leader.log().partition().topic(), leader.settings(), batch, produceVersion);
        try {
            return continueAppend(leader, withinTurn, acks, verification);
        } finally {
            release(withinTurn);
        }
    }

    /** Drops all references to the batch of a preparation. */
    void release(BatchPreparation preparation) {
        preparation.release();
        batchView.release();
        mutableView.release();
    }

    /** Performs the next step of preparing a batch, and appends the batch once it is ready. */
    AppendOutcome continueAppend(PartitionLeader leader, BatchPreparation preparation, Acks acks,
            @Nullable TransactionVerification verification) {
        if (leader.isEpochEnded()) {
            // Do not update the metrics, which may have been removed along with the topic.
            return AppendOutcome.rejected(requireNonNull(leader.ended()), null);
        }
        AppendOutcome outcome;
        if (acks == Acks.ALL && !leader.hasMinInsyncReplicas() && leader.diskSpace().shortage(acks) == null) {
            outcome = notEnoughInSync(leader);
        } else if (preparation.advance()) {
            outcome = preparation.rejection() != null ? preparation.rejection()
                    : append(leader, preparation, acks, verification);
            if (outcome.error() == BatchError.MEMORY_SHORT.errorCode()) {
                BufferSlice received = preparation.received();
                firstBatches.onRejected(leader, batchView.wrap(received.buffer(), received.offset()));
            }
        } else {
            return AppendOutcome.UNFINISHED;
        }
        return produced.count(leader.log().partition().topic(), preparation.received(), outcome);
    }

    private AppendOutcome append(PartitionLeader leader, BatchPreparation prepared, Acks acks,
            @Nullable TransactionVerification verification) {
        BufferSlice stored = prepared.stored(mutableView);
        RecordBatch batch = batchView.wrap(stored.buffer(), stored.offset());
        ErrorCode rejection = batch.isTransactional() ? rejectionOf(leader, batch, verification) : null;
        if (rejection != null) {
            return AppendOutcome.rejected(rejection, null);
        }
        if (leader.log().producers().mayBeUndetectedRetry(batch, leader.log().corruption().unreplayedEndOffset())) {
            firstBatches.onRejected(leader, batch);
            return AppendOutcome.rejected(ErrorCode.KAFKA_STORAGE_ERROR,
                    "Cannot check the batch for duplicates until the partition's corrupt log is repaired");
        }
        AppendOutcome withoutSpace = leader.diskSpace().admit(stored.lengthBytes(), acks);
        if (withoutSpace != null) {
            firstBatches.onRejected(leader, batch);
            return withoutSpace;
        }
        if (!firstBatches.admit(leader, batch)) {
            return AppendOutcome.rejected(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, null);
        }
        AppendOutcome overLimit = batch.hasProducerId() ? admitProducer(leader, batch.producerId()) : null;
        if (overLimit != null) {
            return overLimit;
        }
        return queue(leader, stored, AppendOrigin.CLIENT, prepared.isLogAppendTime());
    }

    @Nullable AppendOutcome admitProducer(PartitionLeader leader, long producerId) {
        return leader.log().producers().isKnown(producerId) ? null : producers.rejectionOfNewProducer(leader.log());
    }

    private AppendOutcome notEnoughInSync(PartitionLeader leader) {
        InSyncReplicas replicas = leader.replicas();
        return AppendOutcome.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, replicas.committedCount() + " of "
                + replicas.replicaCount() + " replicas are in sync, fewer than min.insync.replicas="
                + leader.settings().minInsyncReplicas().forReplicas(replicas.replicaCount()));
    }

    private @Nullable ErrorCode rejectionOf(PartitionLeader leader, RecordBatch batch,
            @Nullable TransactionVerification verification) {
        if (leader.log().producers().hasTransaction(batch.producerId(), batch.producerEpoch())) {
            return null;
        }
        return verification == null ? ErrorCode.INVALID_TXN_STATE
                : verification.rejectionOf(batch, leader.log().producers().isKnown(batch.producerId()));
    }

    boolean isTransactional(BufferSlice records) {
        if (records.lengthBytes() < RecordBatch.HEADER_SIZE_BYTES) {
            return false;
        }
        RecordBatch batch = batchView.wrap(records.buffer(), records.offset());
        boolean isTransactional = batch.magic() == RecordBatch.MAGIC && batch.isTransactional();
        batch.release();
        return isTransactional;
    }

    @Nullable TransactionVerification verificationOf(PartitionLeader leader, BufferSlice records, boolean hasOwnEpoch) {
        if (!isTransactional(records)) {
            return null;
        }
        RecordBatch batch = batchView.wrap(records.buffer(), records.offset());
        TransactionVerification verification = batch.hasProducerId()
                ? leader.verifications().of(batch.producerId(), batch.producerEpoch(), batch.baseSequence(),
                        hasOwnEpoch)
                : null;
        batch.release();
        return verification;
    }

    @Nullable TransactionVerification verificationOf(PartitionLeader leader, long producerId, short producerEpoch,
            boolean hasOwnEpoch) {
        return leader.verifications().of(producerId, producerEpoch, RecordBatch.NO_SEQUENCE, hasOwnEpoch);
    }

    AppendOutcome endTransaction(PartitionLeader leader, TransactionMarker marker) {
        if (!leader.hasMinInsyncReplicas()) {
            return notEnoughInSync(leader);
        }
        if (marker.raisesEpoch()) {
            AppendStatus status =
                    leader.log().producers().checkRaisedEpoch(marker.producerId(), marker.producerEpoch());
            if (status == AppendStatus.DUPLICATE) {
                return AppendOutcome.inLog(AppendOutcome.NONE, leader.log().queuedEndOffset(), AppendOutcome.NONE);
            }
            if (status != AppendStatus.APPENDED) {
                return AppendOutcome.rejected(ErrorCode.forCode(status.errorCode()), null);
            }
        }
        return appendMarker(leader, marker);
    }

    AppendOutcome appendMarker(PartitionLeader leader, TransactionMarker marker) {
        AppendOutcome outcome = queue(leader, withinLimit(leader, marker).toBatch(builder, clock.clusterMillis()),
                AppendOrigin.COORDINATOR, false);
        if (outcome.accepted()) {
            leader.verifications().onMarker(marker);
        }
        return outcome;
    }

    /**
     * Removes the producer id from a marker if it would exceed the producer id limit. This is safe because an unknown
     * producer has no open transaction in this log. The marker is still appended, because only committing it proves
     * that no other replica can bring back records from that transaction.
     */
    private TransactionMarker withinLimit(PartitionLeader leader, TransactionMarker marker) {
        if (admitProducer(leader, marker.producerId()) == null) {
            return marker;
        }
        probes.hit("replica.marker.without-producer");
        return marker.withoutProducer();
    }

    AppendOutcome appendInternal(PartitionLeader leader, BufferSlice batch) {
        return queue(leader, BatchPreparation.writable(batch), AppendOrigin.COORDINATOR, false);
    }

    private AppendOutcome queue(PartitionLeader leader, BufferSlice batch, AppendOrigin origin, boolean logAppendTime) {
        // When the epoch ends, the broker stops leading before it handles anything else (KIP-101, KIP-279).
        Invariant.check(!leader.isEpochEnded(), "replica-epoch-over", leader.log().partition(),
                "append after the end of the leader epoch");
        try {
            AppendResult result = leader.log().appendAsLeader((MutableDirectBuffer) batch.buffer(), batch.offset(),
                    batch.lengthBytes(), leader.leaderEpoch(), origin);
            if (!result.isInLog()) {
                return AppendOutcome.rejected(ErrorCode.forCode(result.status().errorCode()), null);
            }
            boolean stamped = logAppendTime || (result.status() == AppendStatus.DUPLICATE
                    && leader.settings().rules().timestampType() == TimestampType.LOG_APPEND_TIME);
            return AppendOutcome.inLog(result.baseOffset(), result.lastOffset() + 1,
                    stamped ? result.timestampMs() : -1);
        } catch (LogDirectoryOffline e) {
            return AppendOutcome.rejected(ErrorCode.KAFKA_STORAGE_ERROR, e.getMessage());
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw InvariantViolation.interrupted("an append to " + leader.log().partition(), e);
        }
    }
}
