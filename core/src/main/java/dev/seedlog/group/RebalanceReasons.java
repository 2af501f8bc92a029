package dev.seedlog.group;

/**
 * The reasons for a rebalance, for logging. The first few reasons are kept as text and the rest are only counted.
 *
 * @param count the total number of reasons
 */
public record RebalanceReasons(String first, int count) {

    public static final RebalanceReasons NONE = new RebalanceReasons("", 0);

    private static final int MAX_SHOWN = 3;
    /** A reason contains text of a client, and the group keeps it. */
    private static final int MAX_REASON_LENGTH = 512;

    public RebalanceReasons and(String reason) {
        if (count >= MAX_SHOWN) {
            return new RebalanceReasons(first, count + 1);
        }
        String shown = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
        return new RebalanceReasons(count == 0 ? shown : first + ", " + shown, count + 1);
    }

    @Override
    public String toString() {
        return count <= MAX_SHOWN ? first : first + " and " + (count - MAX_SHOWN) + " more";
    }
}
