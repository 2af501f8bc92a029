package dev.seedlog.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The persisted delivery state and delivery count of a range of consecutive offsets.
 *
 * @param lastOffset inclusive
 */
public record StateBatch(long firstOffset, long lastOffset, RecordState state, short deliveryCount) {

    /** A record only moves forward in this order, so the greater of two states is the newer one. */
    private static final Comparator<StateBatch> PROGRESS =
            Comparator.comparingInt(StateBatch::deliveryCount).thenComparing(StateBatch::state);

    static StateBatch ofStored(long firstOffset, long lastOffset, byte state, short deliveryCount) {
        return new StateBatch(firstOffset, lastOffset, RecordState.ofStored(state), (short) Math.max(0, deliveryCount));
    }

    /**
     * Merges two lists, whose batches may overlap and come in any order. Each offset gets its newest state, so writes
     * can be repeated and reordered.
     *
     * @return sorted batches from {@code startOffset} on that do not overlap; equal neighbours are joined
     */
    static List<StateBatch> merge(List<StateBatch> some, List<StateBatch> others, long startOffset) {
        List<StateBatch> sorted = new ArrayList<>(some);
        sorted.addAll(others);
        sorted.removeIf(batch -> batch.lastOffset < Math.max(batch.firstOffset, startOffset)
                || batch.lastOffset == Long.MAX_VALUE);
        sorted.sort(Comparator.comparingLong(StateBatch::firstOffset));
        List<StateBatch> merged = new ArrayList<>(sorted.size());
        PriorityQueue<StateBatch> begun = new PriorityQueue<>(PROGRESS.reversed());
        long offset = Math.max(0, startOffset);
        for (int next = 0; next < sorted.size() || !begun.isEmpty();) {
            long nextBegin = next < sorted.size() ? sorted.get(next).firstOffset : Long.MAX_VALUE;
            StateBatch newest = begun.peek();
            if (newest == null || nextBegin <= offset) {
                offset = Math.max(offset, nextBegin);
                begun.add(sorted.get(next++));
            } else if (newest.lastOffset < offset) {
                begun.remove();
            } else {
                long last = Math.min(newest.lastOffset, nextBegin - 1);
                append(merged, new StateBatch(offset, last, newest.state, newest.deliveryCount));
                offset = last + 1;
            }
        }
        return List.copyOf(merged);
    }

    private static void append(List<StateBatch> batches, StateBatch next) {
        StateBatch last = batches.isEmpty() ? null : batches.getLast();
        if (last != null && last.lastOffset + 1 == next.firstOffset && PROGRESS.compare(last, next) == 0) {
            batches.set(batches.size() - 1,
                    new StateBatch(last.firstOffset, next.lastOffset, next.state, next.deliveryCount));
        } else {
            batches.add(next);
        }
    }
}
