package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.InvariantViolation;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.TimestampType;
import dev.seedlog.wire.ErrorCode;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The appends of a {@link PartitionLeader}, which documents them. It checks a batch or a marker against
 * min.insync.replicas, the producer's transaction and the limit of producers, and queues it in the log.
 */
final class LeaderAppender {

    private final PartitionLeader leader;
    private final PartitionLog log;
    private final AppendTools tools;
    private final TransactionVerifications verifications;

    LeaderAppender(PartitionLeader leader, PartitionLog log, AppendTools tools) {
        this.leader = leader;
        this.log = log;
        this.tools = tools;
        this.verifications = new TransactionVerifications(log.producers());
    }

    AppendOutcome append(BufferSlice batch, Acks acks, short produceVersion,
            @Nullable TransactionVerification verification) {
        tools.preparation().begin(log.partition().topic(), leader.settings(), batch, produceVersion);
        return continueAppend(tools.preparation(), acks, verification);
    }

    /** Does a slice of the work for a batch, and appends it if that was the last one. */
    AppendOutcome continueAppend(BatchPreparation preparation, Acks acks,
            @Nullable TransactionVerification verification) {
        if (leader.isEpochEnded()) {
            // Not counted: the topic may be deleted, and its metrics with it.
            return AppendOutcome.rejected(requireNonNull(leader.ended()), null);
        }
        AppendOutcome outcome;
        if (acks == Acks.ALL && !leader.hasMinInsyncReplicas()) {
            outcome = notEnoughInSync();
        } else if (preparation.advance()) {
            outcome = preparation.rejection() != null ? preparation.rejection() : append(preparation, verification);
        } else {
            return AppendOutcome.UNFINISHED;
        }
        return tools.produced().count(log.partition().topic(), preparation.received(), outcome);
    }

    private AppendOutcome append(BatchPreparation prepared, @Nullable TransactionVerification verification) {
        BufferSlice stored = prepared.stored(tools.mutableBatch());
        RecordBatch batch = tools.batch().wrap(stored.buffer(), stored.offset());
        ErrorCode rejection = batch.isTransactional() ? rejectionOf(batch, verification) : null;
        if (rejection != null) {
            return AppendOutcome.rejected(rejection, null);
        }
        AppendOutcome overLimit = batch.hasProducerId() ? admitProducer(batch.producerId()) : null;
        if (overLimit != null) {
            return overLimit;
        }
        AppendOutcome outcome = queue(stored, AppendOrigin.CLIENT, prepared.isLogAppendTime());
        if (verification != null && outcome.accepted()) {
            verification.finish();
        }
        return outcome;
    }

    @Nullable
    AppendOutcome admitProducer(long producerId) {
        return log.producers().isKnown(producerId) ? null : tools.producers().rejectionOfNewProducer(log);
    }

    private AppendOutcome notEnoughInSync() {
        InSyncReplicas replicas = leader.replicas();
        return AppendOutcome.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, replicas.committedCount() + " of "
                + replicas.replicaCount() + " replicas are in sync, fewer than min.insync.replicas="
                + leader.settings().minInsyncReplicas() + " wants");
    }

    private @Nullable ErrorCode rejectionOf(RecordBatch batch, @Nullable TransactionVerification verification) {
        if (log.producers().hasTransaction(batch.producerId(), batch.producerEpoch())) {
            return null;
        }
        return verification == null ? ErrorCode.INVALID_TXN_STATE
                : verification.rejectionOf(batch, log.producers().isKnown(batch.producerId()));
    }

    boolean isTransactional(BufferSlice records) {
        if (records.lengthBytes() < RecordBatch.HEADER_SIZE_BYTES) {
            return false;
        }
        RecordBatch batch = tools.batch().wrap(records.buffer(), records.offset());
        return batch.magic() == RecordBatch.MAGIC && batch.isTransactional();
    }

    @Nullable
    TransactionVerification verificationOf(BufferSlice records, boolean hasOwnEpoch) {
        if (!isTransactional(records)) {
            return null;
        }
        RecordBatch batch = tools.batch().wrap(records.buffer(), records.offset());
        return batch.hasProducerId()
                ? verifications.of(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), hasOwnEpoch) : null;
    }

    @Nullable
    TransactionVerification verificationOf(long producerId, short producerEpoch, boolean hasOwnEpoch) {
        return verifications.of(producerId, producerEpoch, RecordBatch.NO_SEQUENCE, hasOwnEpoch);
    }

    AppendOutcome endTransaction(TransactionMarker marker) {
        if (!leader.hasMinInsyncReplicas()) {
            return notEnoughInSync();
        }
        if (marker.raisesEpoch()) {
            AppendStatus status = log.producers().checkRaisedEpoch(marker.producerId(), marker.producerEpoch());
            if (status == AppendStatus.DUPLICATE) {
                return AppendOutcome.inLog(AppendOutcome.NONE, log.queuedEndOffset(), AppendOutcome.NONE);
            }
            if (status != AppendStatus.APPENDED) {
                return AppendOutcome.rejected(ErrorCode.forCode(status.errorCode()), null);
            }
        }
        // An unknown producer has no transaction here, so the log need not remember it. A batch is appended all the
        // same: only its commit proves that no other replica can still bring records of that transaction.
        TransactionMarker written = admitProducer(marker.producerId()) == null ? marker : marker.withoutProducer();
        AppendOutcome outcome = queue(written.toBatch(tools.builder(), tools.clock().epochMillis()),
                AppendOrigin.COORDINATOR, false);
        if (outcome.accepted()) {
            verifications.onMarker(marker.producerId());
        }
        return outcome;
    }

    AppendOutcome appendInternal(BufferSlice batch) {
        return queue(BatchPreparation.writable(batch), AppendOrigin.COORDINATOR, false);
    }

    private AppendOutcome queue(BufferSlice batch, AppendOrigin origin, boolean logAppendTime) {
        Invariant.check(!leader.isEpochEnded(), "replica-epoch-over", log.partition(),
                "append after the end of the leader epoch");
        try {
            AppendResult result = log.appendAsLeader((MutableDirectBuffer) batch.buffer(), batch.offset(),
                    batch.lengthBytes(), leader.leaderEpoch(), origin);
            if (!result.isInLog()) {
                return AppendOutcome.rejected(ErrorCode.forCode(result.status().errorCode()), null);
            }
            boolean stamped = logAppendTime || result.status() == AppendStatus.DUPLICATE
                    && leader.settings().rules().timestampType() == TimestampType.LOG_APPEND_TIME;
            return AppendOutcome.inLog(result.baseOffset(), result.lastOffset() + 1,
                    stamped ? result.timestampMs() : -1);
        } catch (LogDirectoryOffline e) {
            return AppendOutcome.rejected(ErrorCode.KAFKA_STORAGE_ERROR, e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            throw InvariantViolation.interrupted("an append to " + log.partition(), e);
        }
    }
}
