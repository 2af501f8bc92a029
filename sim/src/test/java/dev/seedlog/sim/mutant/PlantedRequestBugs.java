package dev.seedlog.sim.mutant;

import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.wire.ErrorCode;
import net.bytebuddy.asm.Advice;

/** Bugs that only unusual requests show. */
final class PlantedRequestBugs {

    private PlantedRequestBugs() {
    }

    /** Builds the response of version 3, whatever the version of the request. */
    static final class NewestVersionAssumed {
        private NewestVersionAssumed() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) short version) {
            version = 3;
        }
    }

    /** Accepts a fetch with a wrong session epoch. */
    static final class AnySessionEpoch {
        private AnySessionEpoch() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) ErrorCode error) {
            if (error == ErrorCode.INVALID_FETCH_SESSION_EPOCH) {
                error = ErrorCode.NONE;
            }
        }
    }

    /** Forgets the time that a request has taken. */
    static final class NoTimeSpent {
        private NoTimeSpent() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "spentNanos", readOnly = false) long spentNanos) {
            spentNanos = 0;
        }
    }

    /** Replaces the broker epoch in a request with the registered epoch. */
    static final class CurrentBrokerEpoch {
        private CurrentBrokerEpoch() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) ClusterImage cluster, @Advice.Argument(1) int brokerId,
                @Advice.Argument(value = 2, readOnly = false) long epoch) {
            epoch = cluster.brokerEpoch(brokerId);
        }
    }
}
