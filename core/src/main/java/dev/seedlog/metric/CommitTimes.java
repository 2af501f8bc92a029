package dev.seedlog.metric;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/** Measures commit latency: the time from when a batch is appended until it is committed. */
public final class CommitTimes {

    private final LongSupplier nanoTime;
    private final Listener listener;
    private final ArrayDeque<Batch> uncommitted = new ArrayDeque<>();

    /** Receives the latency of each committed batch. */
    @FunctionalInterface
    public interface Listener {

        /** A batch was committed this long after its append. */
        void onCommitted(int records, long nanos);
    }

    private record Batch(long endOffset, int records, long appendedNanos) {
    }

    /**
     * Starts without batches.
     *
     * @param nanoTime the clock of the shard
     */
    public CommitTimes(LongSupplier nanoTime, Listener listener) {
        this.nanoTime = nanoTime;
        this.listener = listener;
    }

    /** A batch was appended. Batches come in the order of their offsets. */
    public void appended(long endOffset, int records) {
        uncommitted.add(new Batch(endOffset, records, nanoTime.getAsLong()));
    }

    /** The high watermark has advanced. */
    public void committed(long highWatermark) {
        while (!uncommitted.isEmpty() && uncommitted.peek().endOffset <= highWatermark) {
            Batch batch = uncommitted.poll();
            listener.onCommitted(batch.records, nanoTime.getAsLong() - batch.appendedNanos);
        }
    }

    /** The leadership is lost. The commit times of the other batches stay unknown. */
    public void clear() {
        uncommitted.clear();
    }
}
