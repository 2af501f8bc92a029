package dev.seedlog.sim.mutant;

import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.share.DeliveryRules;
import dev.seedlog.share.RecordState;
import dev.seedlog.share.ShareState;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import net.bytebuddy.asm.Advice;

/** The code of the bugs of share groups. */
final class PlantedShareBugs {

    private PlantedShareBugs() {
    }

    /** The leader chooses each start offset. */
    static final class AlwaysUnset {
        private AlwaysUnset() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) SortedMap<TopicPartitionId, Long> startOffsets) {
            for (Map.Entry<TopicPartitionId, Long> each : startOffsets.entrySet()) {
                each.setValue(-1L);
            }
        }
    }

    /** Each failed write counts as fenced, which drops the changes. */
    static final class AlwaysFenced {
        private AlwaysFenced() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Rejection rejection) {
            rejection = Rejection.of(ErrorCode.FENCED_STATE_EPOCH);
        }
    }

    /** The start offset is rounded down to a multiple of ten. */
    static final class StartRounded {
        private StartRounded() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) ShareState stored) {
            stored = new ShareState(stored.stateEpoch(), stored.leaderEpoch(), stored.startOffset() / 10 * 10,
                    stored.deliveryCompleteCount(), stored.batches());
        }
    }

    /** The start offset of the last write counts. */
    static final class LastStartWins {
        private LastStartWins() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) ShareState change, @Advice.Return(readOnly = false) ShareState sum) {
            if (change.startOffset() >= 0) {
                sum = new ShareState(sum.stateEpoch(), sum.leaderEpoch(), change.startOffset(),
                        sum.deliveryCompleteCount(), sum.batches());
            }
        }
    }

    /** A number is one less. */
    static final class OneLess {
        private OneLess() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int number) {
            number--;
        }
    }

    /** A number is one more. */
    static final class OneMore {
        private OneMore() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int number) {
            number++;
        }
    }

    /** One method sees a delivery limit that is one too high. */
    static final class LimitRaised {
        private LimitRaised() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) DeliveryRules rules) {
            rules = new DeliveryRules(rules.deliveryLimit() + 1, rules.maxLocks(), rules.lockDurationMs(),
                    rules.mayRenew(), rules.hasDeadLetters());
        }
    }

    /** A lock lasts for half of its time. */
    static final class HalfLock {
        private HalfLock() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) long nowNanos, @Advice.Return(readOnly = false) long deadlineNanos) {
            deadlineNanos -= (deadlineNanos - nowNanos) / 2;
        }
    }

    /** A failed record is archived immediately. */
    static final class Archived {
        private Archived() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) RecordState state) {
            state = RecordState.ARCHIVED;
        }
    }

    /** A load keeps only the start offset. */
    static final class BatchesDropped {
        private BatchesDropped() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) ShareState stored) {
            stored = new ShareState(stored.stateEpoch(), stored.leaderEpoch(), stored.startOffset(), 0, List.of());
        }
    }

    /** All records are redundant. */
    static final class NothingNeeded {
        private NothingNeeded() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) DecisionPoint at, @Advice.Return(readOnly = false) long offset) {
            offset = at.nextOffset();
        }
    }
}
