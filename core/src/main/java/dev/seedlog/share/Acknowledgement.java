package dev.seedlog.share;

import java.util.List;

/**
 * A share group member's acknowledgement of a range of consecutive offsets.
 *
 * @param lastOffset inclusive
 */
public record Acknowledgement(long firstOffset, long lastOffset, AcknowledgeType type) {

    /**
     * Appends one acknowledgement batch of a request to the earlier acknowledgements for the same partition.
     *
     * @param typeIds one type for all offsets, or one for each
     * @param mayRenew whether the request has IsRenewAck
     * @return false if the batch is malformed, or starts before the end of the previous batch
     */
    public static boolean append(List<Acknowledgement> to, long firstOffset, long lastOffset, List<Byte> typeIds,
            boolean mayRenew) {
        long previousLast = to.isEmpty() ? -1 : to.getLast().lastOffset;
        boolean hasWrongTypeCount = typeIds.size() > 1 && lastOffset - firstOffset != typeIds.size() - 1;
        if (firstOffset > lastOffset || firstOffset < previousLast || typeIds.isEmpty() || hasWrongTypeCount) {
            return false;
        }
        int runStart = 0;
        for (int next = 1; next <= typeIds.size(); next++) {
            if (next == typeIds.size() || !typeIds.get(next).equals(typeIds.get(runStart))) {
                AcknowledgeType type = AcknowledgeType.forId(typeIds.get(runStart));
                if (type == null || (type == AcknowledgeType.RENEW && !mayRenew)) {
                    return false;
                }
                to.add(new Acknowledgement(firstOffset + runStart,
                        next == typeIds.size() ? lastOffset : firstOffset + next - 1, type));
                runStart = next;
            }
        }
        return true;
    }
}
