package dev.seedlog.sim.mutant;

import dev.seedlog.base.Nanos;
import dev.seedlog.txn.Transaction;
import net.bytebuddy.asm.Advice;

/** The code of the bugs that make a timer three times too late. */
final class PlantedTimerBugs {

    private PlantedTimerBugs() {
    }

    static final class NanosTripled {
        private NanosTripled() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long nanos) {
            nanos *= 3;
        }
    }

    static final class LagTripled {
        private LagTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 2, readOnly = false) long lagNanos) {
            lagNanos *= 3;
        }
    }

    /** The timers of one kind are late. The first argument is the key of a timer, and the second its timeout. */
    static final class SessionTripled {
        private SessionTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Object key, @Advice.Argument(value = 1, readOnly = false) int timeoutMs) {
            timeoutMs *= key.toString().contains("kind=SESSION") ? 3 : 1;
        }
    }

    static final class RevocationTripled {
        private RevocationTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Object key, @Advice.Argument(value = 1, readOnly = false) int timeoutMs) {
            timeoutMs *= key.toString().contains("kind=REBALANCE") ? 3 : 1;
        }
    }

    static final class JoinTripled {
        private JoinTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Object key, @Advice.Argument(value = 1, readOnly = false) int timeoutMs) {
            timeoutMs *= key.toString().contains("kind=JOIN") ? 3 : 1;
        }
    }

    static final class SyncTripled {
        private SyncTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Object key, @Advice.Argument(value = 1, readOnly = false) int timeoutMs) {
            timeoutMs *= key.toString().contains("kind=SYNC") ? 3 : 1;
        }
    }

    static final class TransactionTimeoutTripled {
        private TransactionTimeoutTripled() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Transaction transaction,
                @Advice.Argument(value = 1, readOnly = false) long nowNanos) {
            nowNanos -= 2 * Nanos.ofMillis(transaction.value().transactionTimeoutMs());
        }
    }

    static final class LockTripled {
        private LockTripled() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) long nowNanos, @Advice.Return(readOnly = false) long deadlineNanos) {
            deadlineNanos += 2 * (deadlineNanos - nowNanos);
        }
    }
}
