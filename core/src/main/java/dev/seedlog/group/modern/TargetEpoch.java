package dev.seedlog.group.modern;

/**
 * The group epoch for which the target assignment was computed.
 *
 * @param timestampMs when the target assignment was computed or the last member left; 0 if unknown
 */
public record TargetEpoch(int epoch, long timestampMs) {

    /** A new group has an empty target for epoch 1, so that no member has epoch 0. */
    public static final TargetEpoch INITIAL = new TargetEpoch(1, 0);

    /** Whether the next target may be computed (KIP-1263). A clock that was set back does not delay it. */
    boolean isOlderThan(int intervalMs, long nowMs) {
        return timestampMs == 0 || nowMs < timestampMs || nowMs - timestampMs >= intervalMs;
    }
}
