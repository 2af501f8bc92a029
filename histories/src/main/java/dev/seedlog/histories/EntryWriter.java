package dev.seedlog.histories;

import java.util.function.LongSupplier;

/** Writes history entries, assigning each entry an index and a non-decreasing timestamp. */
final class EntryWriter {

    private final OpSink sink;
    private final LongSupplier nowNanos;
    private long size;
    private long lastNanos = Long.MIN_VALUE;
    private boolean finished;

    EntryWriter(OpSink sink, LongSupplier nowNanos) {
        this.sink = sink;
        this.nowNanos = nowNanos;
    }

    /** The number of entries. */
    long size() {
        return size;
    }

    /**
     * Writes the next entry.
     *
     * @throws IllegalStateException if the history is finished
     */
    Op write(int process, OpType type, F f, OpValue value, Extras extras) {
        if (finished) {
            throw new IllegalStateException("the history is finished");
        }
        lastNanos = Math.max(lastNanos, nowNanos.getAsLong());
        Op op = new Op(size, lastNanos, process, type, f, value, extras);
        size++;
        sink.accept(op);
        return op;
    }

    /** Rejects any subsequent entries. */
    void finish() {
        finished = true;
    }

    boolean isFinished() {
        return finished;
    }
}
