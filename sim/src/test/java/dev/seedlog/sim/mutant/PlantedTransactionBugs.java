package dev.seedlog.sim.mutant;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionState;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** The code of mutants that harm transactions; see {@link PlantedBugs}. */
final class PlantedTransactionBugs {

    private PlantedTransactionBugs() {
    }

    static final class RepeatedRejected {
        private RepeatedRejected() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) AppendStatus status) {
            if (status == AppendStatus.DUPLICATE) {
                status = AppendStatus.INVALID_PRODUCER_EPOCH;
            }
        }
    }

    static final class AlwaysVoid {
        private AlwaysVoid() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) short nextEpoch) {
            nextEpoch = Short.MAX_VALUE;
        }
    }

    static final class RaisedTwice {
        private RaisedTwice() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Transaction aborted) {
            aborted = new Transaction(aborted.transactionalId(), aborted.value().toBuilder()
                    .producerEpoch((short) (aborted.value().producerEpoch() + 1)).build());
        }
    }

    static final class SameId {
        private SameId() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.This Transaction transaction,
                @Advice.Return(readOnly = false) ProducerIdAndEpoch next) {
            if (next.id() != transaction.value().producerId()) {
                next = new ProducerIdAndEpoch(transaction.value().producerId(), next.epoch());
            }
        }
    }

    static final class NoRejection {
        private NoRejection() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) ErrorCode rejection) {
            rejection = null;
        }
    }

    static final class UnknownRejected {
        private UnknownRejected() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) ProducerEntry known, @Advice.Argument(1) RecordBatch batch,
                @Advice.Return(readOnly = false) AppendStatus rejection) {
            if (known == null && batch.baseSequence() != 0) {
                rejection = AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER;
            }
        }
    }

    static final class OngoingForgotten {
        private OngoingForgotten() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Object loaded) {
            return loaded instanceof TransactionRecord record && record.value() != null
                    && record.value().transactionStatus() == TransactionState.ONGOING.id();
        }
    }

    static final class PresentEpoch {
        private PresentEpoch() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("log") PartitionLog log,
                @Advice.Argument(value = 0, readOnly = false) TransactionMarker marker) {
            ProducerEntry known = log.producers().entry(marker.producerId());
            if (known != null && known.epoch() > marker.producerEpoch()) {
                marker = new TransactionMarker(marker.producerId(), known.epoch(), marker.isCommit(),
                        marker.coordinatorEpoch(), 0);
            }
        }
    }

    static final class EndedByNobody {
        private EndedByNobody() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) ProducerIdAndEpoch producer) {
            producer = null;
        }
    }

    static final class FencedAsUnknown {
        private FencedAsUnknown() {
        }

        @Advice.OnMethodExit(onThrowable = RejectedException.class)
        static void exit(@Advice.Thrown(readOnly = false) Throwable thrown) {
            if (thrown != null) {
                thrown = new RejectedException(ErrorCode.INVALID_PRODUCER_ID_MAPPING, null);
            }
        }
    }

    static final class OneTooFar {
        private OneTooFar() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long offset) {
            offset = offset == Long.MAX_VALUE ? offset : offset + 1;
        }
    }

    static final class AbortedOfFirstLook {
        private AbortedOfFirstLook() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) PartitionLog log, @Advice.Argument(1) long offset,
                @Advice.Return(readOnly = false) List<AbortedTransaction> aborted) {
            aborted = FirstLook.at(log, offset, aborted);
        }
    }

    /** The batches of earlier epochs stay known. */
    static final class BatchesKept {
        private BatchesKept() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue(value = "epoch", readOnly = false) short epoch,
                @Advice.Argument(0) short newEpoch) {
            epoch = newEpoch;
            return true;
        }
    }

    /** All known batches of a producer belong to its open transaction. */
    static final class AlwaysOpen {
        private AlwaysOpen() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean isOpen) {
            isOpen = true;
        }
    }

    /** All consumers read uncommitted records. */
    static final class NotCommittedOnly {
        private NotCommittedOnly() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) boolean committedOnly) {
            committedOnly = false;
        }
    }

    /** The offsets of aborted transactions are committed, too. */
    static final class AbortedToo {
        private AbortedToo() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) boolean isCommitted) {
            isCommitted = true;
        }
    }

    /** The first partition of a topic aborts what the others commit. */
    static final class FirstAborts {
        private FirstAborts() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("log") PartitionLog log,
                @Advice.Argument(value = 0, readOnly = false) TransactionMarker marker) {
            if (log.partition().partition() == 0 && !log.partition().topic().startsWith("__")) {
                marker = new TransactionMarker(marker.producerId(), marker.producerEpoch(), false,
                        marker.coordinatorEpoch(), marker.transactionVersion());
            }
        }
    }

    /** A partition without records of a transaction gets a commit marker, whatever the outcome is. */
    static final class EmptyCommits {
        private EmptyCommits() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("log") PartitionLog log,
                @Advice.Argument(value = 0, readOnly = false) TransactionMarker marker) {
            boolean hasRecords = log.producers().hasTransaction(marker.producerId(), marker.producerEpoch())
                    || log.producers().hasTransaction(marker.producerId(), (short) (marker.producerEpoch() - 1));
            if (!hasRecords) {
                marker = new TransactionMarker(marker.producerId(), marker.producerEpoch(), true,
                        marker.coordinatorEpoch(), marker.transactionVersion());
            }
        }
    }

    /** All markers count as committed. */
    static final class AllCommitted {
        private AllCommitted() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long highWatermark) {
            highWatermark = Long.MAX_VALUE;
        }
    }

    /** The offsets of committed transactions are dropped. */
    static final class CommittedDropped {
        private CommittedDropped() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) boolean isCommitted) {
            isCommitted = false;
        }
    }

    /** Compaction removes transaction markers immediately. */
    static final class MarkerRemoved {
        private MarkerRemoved() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) RecordBatch batch, @Advice.Return(readOnly = false) BufferSlice kept) {
            if (batch.isControl()) {
                kept = null;
            }
        }
    }
}
