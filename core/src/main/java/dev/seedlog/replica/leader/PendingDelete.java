package dev.seedlog.replica.leader;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A DeleteRecords request that waits until all live replicas have advanced their log start offset. A partition is
 * finished when
 * <ul>
 * <li>the deletion was rejected;
 * <li>or the low watermark has reached the requested offset;
 * <li>or the leader epoch has ended;
 * <li>or the request has timed out.
 * </ul>
 */
public final class PendingDelete extends PendingParts<PendingDelete.Part> {

    private static final long NONE = -1;

    /**
     * @param onComplete called once, when all partitions are finished
     */
    public PendingDelete(Runnable onComplete) {
        super(onComplete);
    }

    /** The deletion in one partition. */
    public static final class Part extends PendingParts.Part {
        private final long offset;

        private Part(@Nullable PartitionLeader leader, long offset, ErrorCode error) {
            super(leader, error);
            this.offset = offset;
        }

        /** The new low watermark; -1 with an error other than REQUEST_TIMED_OUT. */
        public long lowWatermark() {
            boolean isKnown = error() == ErrorCode.NONE || error() == ErrorCode.REQUEST_TIMED_OUT;
            return isKnown ? requireLeader().lowWatermark() : NONE;
        }
    }

    /** Adds a partition whose leader has deleted the records before {@code offset}. */
    public Part add(PartitionLeader leader, long offset) {
        return add(new Part(leader, offset, ErrorCode.NONE));
    }

    /** Adds a partition with an error. */
    public Part addRejected(ErrorCode error) {
        return add(new Part(null, NONE, error));
    }

    @Override
    boolean isReached(Part part) {
        return part.requireLeader().lowWatermark() >= part.offset;
    }

    @Override
    ErrorCode resultOf(Part part) {
        return ErrorCode.NONE;
    }

    @Override
    String name() {
        return "delete records";
    }
}
