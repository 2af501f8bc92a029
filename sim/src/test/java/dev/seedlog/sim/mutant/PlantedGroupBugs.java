package dev.seedlog.sim.mutant;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.OwnerCounts;
import dev.seedlog.machine.CommitQueue;
import net.bytebuddy.asm.Advice;

/** The code of the {@link ScenarioBug}s of groups. */
final class PlantedGroupBugs {

    private PlantedGroupBugs() {
    }

    /** Partitions that only get another assignment epoch lose their owner. */
    static final class ReturnedUnowned {
        private ReturnedUnowned() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Assignment<?> before,
                @Advice.Argument(value = 1, readOnly = false) Assignment<?> after) {
            if (!before.equals(after) && before.atEpoch(0).equals(after.atEpoch(0))) {
                after = Assignment.<String>empty();
            }
        }
    }

    /** A second owner of a partition is an error. */
    static final class SecondOwnerFatal {
        private SecondOwnerFatal() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(1) Assignment<Uuid> after, @Advice.Return OwnerCounts<Uuid> counts) {
            for (int i = 0; i < after.size(); i++) {
                if (counts.of(after.topic(i), after.partition(i)) > 1) {
                    throw new AssertionError("the partition is still owned");
                }
            }
        }
    }

    /** All pending responses count as committed. */
    static final class CommittedAtTheEnd {
        private CommittedAtTheEnd() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.This CommitQueue queue) {
            queue.committed(Long.MAX_VALUE);
        }
    }

    /** Epoch 0 is only accepted from a new member. */
    static final class RejoinFenced {
        private RejoinFenced() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("epoch") int epoch, @Advice.Argument(0) int requestEpoch,
                @Advice.Return(readOnly = false) boolean isAccepted) {
            isAccepted &= requestEpoch != 0 || epoch == 0;
        }
    }

    /** The epoch stays if the reason is a changed subscription. */
    static final class SubscriptionIgnored {
        private SubscriptionIgnored() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) String reason) {
            return reason.endsWith("changed its subscription");
        }
    }
}
