package dev.seedlog.node.clock;

import dev.seedlog.quorum.raft.PeerClocks.Reading;
import java.util.List;

/**
 * What an event loop needs to know about the other nodes' clocks. The median of all clocks is this node's clock,
 * limited to the range between the two middle clocks of the other nodes. The ranges do not depend on this node's wall
 * clock, so they stay valid when that clock jumps.
 *
 * @param isWaiting whether the node is still waiting for enough clocks after its start
 * @param wall the range for the wall clock
 * @param expiry the range for the wall clock without ignored jumps
 */
public record PeerTimes(boolean isWaiting, Range wall, Range expiry) {

    /** The state of a node that has just started. */
    static final PeerTimes UNKNOWN = of(true, List.of());

    /** A smaller change is network jitter, and not worth waking the shards. */
    private static final long MIN_CHANGE_MS = 1_000;

    /** A range of offsets from the monotonic clock, in milliseconds. */
    record Range(long minOffsetMs, long maxOffsetMs) {

        /** Stands in for a missing neighbor. It is beyond every clock, and small enough not to overflow. */
        private static final long UNLIMITED_MS = Long.MAX_VALUE / 4;

        /** The range of the clock that has {@code rank} earlier clocks, if this node's clock is added to the others. */
        static Range at(int rank, long[] sortedOffsetsMs) {
            return new Range(rank > 0 ? sortedOffsetsMs[rank - 1] : -UNLIMITED_MS,
                    rank < sortedOffsetsMs.length ? sortedOffsetsMs[rank] : UNLIMITED_MS);
        }

        /** The median, given this node's offset. */
        long median(long ownOffsetMs) {
            return Math.clamp(ownOffsetMs, minOffsetMs, maxOffsetMs);
        }

        private boolean isCloseTo(Range other) {
            return Math.abs(minOffsetMs - other.minOffsetMs) < MIN_CHANGE_MS
                    && Math.abs(maxOffsetMs - other.maxOffsetMs) < MIN_CHANGE_MS;
        }
    }

    /**
     * Of two middle clocks, the earlier counts. A waiting node stores the later time instead, because the missing
     * clocks may still confirm it, and data that was stored with the earlier time would then expire too soon.
     */
    static PeerTimes of(boolean isWaiting, List<Reading> peers) {
        int earlier = peers.size() / 2;
        int later = (peers.size() + 1) / 2;
        return new PeerTimes(isWaiting,
                Range.at(isWaiting ? later : earlier,
                        peers.stream().mapToLong(Reading::wallOffsetMs).sorted().toArray()),
                Range.at(earlier, peers.stream().mapToLong(Reading::expiryOffsetMs).sorted().toArray()));
    }

    boolean isCloseTo(PeerTimes other) {
        return isWaiting == other.isWaiting && wall.isCloseTo(other.wall) && expiry.isCloseTo(other.expiry);
    }
}
