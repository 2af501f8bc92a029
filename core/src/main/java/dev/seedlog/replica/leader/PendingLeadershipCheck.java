package dev.seedlog.replica.leader;

import dev.seedlog.env.Timers;
import dev.seedlog.wire.ErrorCode;
import java.util.function.Consumer;

/**
 * Waits until the controller has confirmed that this broker still leads a partition. A leader that has been replaced
 * without knowing it may be missing records that its successor has accepted.
 */
public final class PendingLeadershipCheck extends PendingParts<PendingLeadershipCheck.Check> {

    /** The leadership check for one partition. */
    static final class Check extends PendingParts.Part {
        private final long number;

        private Check(PartitionLeader leader) {
            super(leader, ErrorCode.NONE);
            this.number = leader.proposer().requestLeadershipCheck();
        }
    }

    private PendingLeadershipCheck(Runnable onComplete) {
        super(onComplete);
    }

    /**
     * Requests a confirmation.
     *
     * @param onComplete receives NONE, or an error if this broker no longer leads or there was no response in time
     */
    public static void begin(PartitionLeader leader, Timers timers, long timeoutNanos,
            Consumer<ErrorCode> onComplete) {
        Check check = new Check(leader);
        PendingLeadershipCheck pending = new PendingLeadershipCheck(() -> onComplete.accept(check.error()));
        pending.add(check);
        pending.begin(timers, timeoutNanos);
    }

    @Override
    boolean isReached(Check part) {
        return part.requireLeader().proposer().isLeadershipConfirmed(part.number);
    }

    @Override
    ErrorCode resultOf(Check part) {
        return ErrorCode.NONE;
    }

    @Override
    String name() {
        return "leadership-check";
    }
}
