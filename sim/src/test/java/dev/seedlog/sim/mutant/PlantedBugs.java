package dev.seedlog.sim.mutant;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.RandomSource;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.recovery.RecoveryHints;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicResult;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceRequest.PartitionProduceData;
import dev.seedlog.wire.message.ProduceRequest.TopicProduceData;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.Advice;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The code of mutants. It is copied into methods of the product, so it may use their private members. */
final class PlantedBugs {

    private PlantedBugs() {
    }

    /** The method returns a limit that is never reached. */
    static final class NoLimit {
        private NoLimit() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long limit) {
            limit = Long.MAX_VALUE;
        }
    }

    /** The method always returns true. */
    static final class Always {
        private Always() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean response) {
            response = true;
        }
    }

    static final class DuplicateRejected {
        private DuplicateRejected() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) AppendStatus status) {
            if (status == AppendStatus.DUPLICATE) {
                status = AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER;
            }
        }
    }

    static final class WindowOfOne {
        private WindowOfOne() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("batches") int batches, @Advice.Return(readOnly = false) int found) {
            if (found < batches - 1) {
                found = -1;
            }
        }
    }

    static final class OneTooFar {
        private OneTooFar() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.This PartitionLog log, @Advice.Argument(value = 0, readOnly = false) long offset) {
            offset = Math.min(offset + 1, log.logEndOffset());
        }
    }

    static final class BatchLeftOut {
        private static final int LENGTH_AT = 8;

        private BatchLeftOut() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.This PartitionLog log, @Advice.Argument(0) DirectBuffer buffer,
                @Advice.Argument(value = 1, readOnly = false) int offset,
                @Advice.Argument(value = 2, readOnly = false) int lengthBytes) {
            int firstBytes = LENGTH_AT + Integer.BYTES + buffer.getInt(offset + LENGTH_AT, ByteOrder.BIG_ENDIAN);
            if (log.kind() == LogKind.COPY && firstBytes < lengthBytes) {
                offset += firstBytes;
                lengthBytes -= firstBytes;
            }
        }
    }

    static final class OneShort {
        private OneShort() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long offset) {
            offset = offset - 1;
        }
    }

    static final class NoFailure {
        private NoFailure() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) DiskException failure) {
            failure = null;
        }
    }

    /** The method does nothing. */
    static final class DroppedWithoutBeginning {
        private DroppedWithoutBeginning() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("hints") RecoveryHints hints,
                @Advice.FieldValue("baseOffsets") List<Long> baseOffsets) {
            if (!hints.clean() && hints.recoveryPoint() <= hints.logStartOffset() && !baseOffsets.isEmpty()
                    && baseOffsets.get(0) > hints.logStartOffset()) {
                baseOffsets.clear();
            }
        }
    }

    static final class Nothing {
        private Nothing() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return true;
        }
    }

    static final class AnHourAtMost {
        private AnHourAtMost() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long limitMs) {
            limitMs = Math.min(limitMs, 3_600_000);
        }
    }

    static final class MomentAtMost {
        private MomentAtMost() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long limitMs) {
            limitMs = Math.min(limitMs, 100);
        }
    }

    /** A read at each seventh offset skips to the last record that it may return. */
    static final class SomeOffsetsLater {
        private SomeOffsetsLater() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long offset,
                @Advice.Argument(3) long upperBound) {
            offset = offset % 7 == 6 ? Math.max(offset, upperBound - 1) : offset;
        }
    }

    static final class InstantAtMost {
        private InstantAtMost() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long limitMs) {
            limitMs = Math.min(limitMs, 500);
        }
    }

    static final class WrittenAllTheSame {
        private WrittenAllTheSame() {
        }

        @Advice.OnMethodExit(onThrowable = DiskException.class)
        static void exit(@Advice.Thrown(readOnly = false) Throwable failure) {
            if (failure instanceof DiskException disk && disk.kind() == DiskException.Kind.IO_ERROR) {
                failure = null;
            }
        }
    }

    static final class SpaceForAll {
        private SpaceForAll() {
        }

        @Advice.OnMethodExit(onThrowable = DiskException.class)
        static void exit(@Advice.Thrown(readOnly = false) Throwable failure) {
            if (failure instanceof DiskException disk && disk.kind() == DiskException.Kind.NO_SPACE) {
                failure = null;
            }
        }
    }

    static final class TinyPieceEndsFrame {
        private TinyPieceEndsFrame() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("partial") MutableDirectBuffer partial,
                @Advice.FieldValue(value = "partialFilled", readOnly = false) int filled,
                @Advice.FieldValue("size") int size, @Advice.Argument(0) DirectBuffer piece,
                @Advice.Argument(2) int length) {
            if (piece == partial && length <= 2) {
                filled = size - length;
            }
        }
    }

    static final class IdsComeRound {
        private IdsComeRound() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "nextId", readOnly = false) long next,
                @Advice.FieldValue("blockEnd") long end) {
            if (end - next == 992) {
                next -= 8;
            }
        }
    }

    static final class TiredOfConnecting {
        private TiredOfConnecting() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("connections") long connections) {
            return connections > 16;
        }
    }

    static final class UnknownError {
        private UnknownError() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Rejection rejection) {
            rejection = Rejection.of(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    /** The fourth argument is a bound, which is forgotten. */
    static final class NoBound {
        private NoBound() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 3, readOnly = false) long bound) {
            bound = Long.MAX_VALUE;
        }
    }

    static final class RejectedAfterAll {
        private RejectedAfterAll() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) AppendOutcome outcome) {
            if (outcome.baseOffset() % 20 == 7) {
                outcome = new AppendOutcome(ErrorCode.MESSAGE_TOO_LARGE, null, List.of(), -1, -1, -1);
            }
        }
    }

    static final class OneBack {
        private OneBack() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(1) long asked, @Advice.Return(readOnly = false) long next) {
            if (next > asked + 1 && next % 10 == 0) {
                next = next - 1;
            }
        }
    }

    static final class OneMore {
        private OneMore() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long response) {
            response = response + 1;
        }
    }

    static final class NoneOfThem {
        private NoneOfThem() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<?> response) {
            response = List.of();
        }
    }

    static final class TailUnknown {
        private TailUnknown() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.This ServedPartition leader,
                @Advice.Argument(value = 0, readOnly = false) long offset) {
            if (offset == leader.highWatermark() && offset % 10 == 0) {
                offset = -1;
            }
        }
    }

    static final class StartTooLate {
        private StartTooLate() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("log") PartitionLog log, @Advice.Return(readOnly = false) long start) {
            if (start >= 0 && start + 5 < log.highWatermark()) {
                start += 5;
            }
        }
    }

    static final class NoDeleteRetention {
        private NoDeleteRetention() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "deleteRetentionMs", readOnly = false) long retentionMs) {
            retentionMs = 0;
        }
    }

    static final class Half {
        private Half() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long limit) {
            limit = limit > 0 ? limit / 2 : limit;
        }
    }

    static final class SomeCommitsForgotten {
        private SomeCommitsForgotten() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) OffsetCommitValue value) {
            return value != null && value.offset() % 7 == 3;
        }
    }

    static final class GenerationsComeRound {
        private GenerationsComeRound() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "generation", readOnly = false) int generation) {
            if (generation > 3) {
                generation = 1;
            }
        }
    }

    static final class NotInTheSecond {
        private NotInTheSecond() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("generation") int generation,
                @Advice.Return(readOnly = false) boolean response) {
            response &= generation != 2;
        }
    }

    static final class CreatedAfterAll {
        private CreatedAfterAll() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("random") RandomSource random,
                @Advice.Return(readOnly = false) CreatableTopicResult response) {
            if (random.nextInt(3) == 0) {
                response = CreatableTopicResult.builder().name(response.name())
                        .errorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code()).build();
            }
        }
    }

    static final class AllToTheFirst {
        private AllToTheFirst() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) ProduceRequest request) {
            if (request.acks() == 0) {
                List<TopicProduceData> topics = new ArrayList<>();
                for (TopicProduceData topic : request.topicData()) {
                    List<PartitionProduceData> partitions = new ArrayList<>();
                    for (PartitionProduceData partition : topic.partitionData()) {
                        partitions.add(PartitionProduceData.builder().index(0).records(partition.records()).build());
                    }
                    topics.add(TopicProduceData.builder().name(topic.name()).topicId(topic.topicId())
                            .partitionData(partitions).build());
                }
                request = ProduceRequest.builder().transactionalId(null).acks((short) 0)
                        .timeoutMs(request.timeoutMs()).topicData(topics).build();
            }
        }
    }

    static final class MomentOfTheMachine {
        private MomentOfTheMachine() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Uuid id) {
            id = new Uuid(id.mostSignificantBits(), id.leastSignificantBits() ^ System.nanoTime() & 0xffff);
        }
    }

    static final class LateAssignmentRejected {
        private LateAssignmentRejected() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("stateSinceMs") long sinceMs,
                @Advice.Argument(0) Map<String, ?> assignments, @Advice.Argument(1) long nowMs) {
            if (nowMs - sinceMs > 15 && !assignments.isEmpty()) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST, null);
            }
        }
    }

    static final class FiveInFront {
        private FiveInFront() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) AppendOutcome outcome) {
            if (outcome.baseOffset() % 20 == 7) {
                outcome = new AppendOutcome(outcome.error(), outcome.message(), List.of(), outcome.baseOffset() - 5,
                        outcome.endOffset(), outcome.appendTimeMs());
            }
        }
    }

    static final class FortyMillis {
        private FortyMillis() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long timeoutMs) {
            timeoutMs = Math.min(timeoutMs, 40);
        }
    }

    /** A search begins some records after where it should. */
    static final class SecondLater {
        private SecondLater() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long timestampMs) {
            timestampMs += 1_000;
        }
    }

    static final class EpochEndTooLate {
        private EpochEndTooLate() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) EpochEndOffset response) {
            response = response.toBuilder().endOffset(response.endOffset() + 1).build();
        }
    }
}
