package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A Produce request that waits for replication. A partition is finished when
 * <ul>
 * <li>the partition's batch was rejected. With acks=all, an OUT_OF_ORDER_SEQUENCE_NUMBER error is delayed until the
 * controller confirms that this broker is still the leader. A newer leader may have the records that are missing here,
 * and the error would make the producer send those records again in a new producer epoch;
 * <li>or the batch is acknowledged: the log end offset or the high watermark has passed it. The error is
 * NOT_ENOUGH_REPLICAS_AFTER_APPEND if the ISR has become too small;
 * <li>or the leader epoch has ended. The batch may or may not survive;
 * <li>or the request has timed out, with the same uncertainty.
 * </ul>
 */
public final class PendingProduce extends PendingParts<PendingProduce.Part> {

    /**
     * The maximum number of per-record errors in a response. The limit spans all batches, because a tiny compressed
     * batch can contain many invalid records.
     */
    private static final int MAX_DEFECTS = 100;

    private final Acks acks;
    private int defects;

    /**
     * @param onComplete called once, when all partitions are finished
     */
    public PendingProduce(Acks acks, Runnable onComplete) {
        super(onComplete);
        this.acks = acks;
    }

    /** The batch of one partition. */
    public static final class Part extends PendingParts.Part {
        private final AppendOutcome outcome;
        private final long proof;

        private Part(@Nullable PartitionLeader leader, AppendOutcome outcome, boolean toBeProved) {
            super(leader, toBeProved ? ErrorCode.NONE : outcome.error());
            this.outcome = outcome;
            this.proof = toBeProved ? requireNonNull(leader).proposer().requestLeadershipCheck() : 0;
        }

        /** The result of the append. */
        public AppendOutcome outcome() {
            return outcome;
        }
    }

    /** Adds the result of an append. */
    public Part add(@Nullable PartitionLeader leader, AppendOutcome outcome) {
        AppendOutcome kept = outcome.withMaxDefects(MAX_DEFECTS - defects);
        defects += kept.defects().size();
        return add(new Part(leader, kept,
                acks == Acks.ALL && outcome.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));
    }

    /** Adds a partition that does not exist here. */
    public Part addRejected(ErrorCode error, @Nullable String message) {
        return add(new Part(null, AppendOutcome.rejected(error, message), false));
    }

    @Override
    boolean isReached(Part part) {
        return part.outcome.accepted() ? part.requireLeader().acknowledges(part.outcome.endOffset(), acks)
                : part.requireLeader().proposer().isLeadershipConfirmed(part.proof);
    }

    @Override
    ErrorCode resultOf(Part part) {
        return part.outcome.accepted() ? part.requireLeader().errorForAcks(acks) : part.outcome.error();
    }

    @Override
    void expired(PendingParts.Part part) {
        part.requireLeader().produceExpired();
    }

    @Override
    String name() {
        return "produce";
    }
}
