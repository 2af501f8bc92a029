package dev.seedlog.machine;

import java.util.ArrayList;
import java.util.List;

/** An in-memory log for a state machine. The test controls its commits and errors. */
public final class MemoryLog<T> implements StateMachineLog<T> {

    private final List<T> records = new ArrayList<>();
    private final List<Integer> batchSizes = new ArrayList<>();
    private long highWatermark;
    private Rejection rejection;
    private int rejectedAppend = -1;
    private int appendsAsked;
    private boolean lost;
    private int maxBatchRecords = 10_000;

    @Override
    public long endOffset() {
        return records.size();
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public Rejection admit() {
        return appendsAsked++ == rejectedAppend || rejectedAppend < 0 ? rejection : null;
    }

    @Override
    public int sizeBytes(T record) {
        return 10;
    }

    @Override
    public int maxBatchBytes() {
        return 1_000_000;
    }

    @Override
    public int maxBatchRecords() {
        return maxBatchRecords;
    }

    @Override
    public boolean tryAppend(int epoch, List<T> batch) {
        if (lost) {
            return false;
        }
        records.addAll(batch);
        batchSizes.add(batch.size());
        return true;
    }

    /** Commits all appended records. */
    public void commitAll() {
        highWatermark = records.size();
    }

    /** All records. */
    public List<T> records() {
        return records;
    }

    /** The number of records in each batch. */
    public List<Integer> batchSizes() {
        return batchSizes;
    }

    /** Rejects all following appends; null accepts them again. */
    public void reject(Rejection why) {
        rejection = why;
        rejectedAppend = -1;
    }

    /** Rejects only one append, counted from 0. */
    public void rejectOnly(int append, Rejection why) {
        rejection = why;
        rejectedAppend = append;
    }

    /** The number of requested appends, accepted or not. */
    public int appendsAsked() {
        return appendsAsked;
    }

    /** The next append finds that leadership is lost. */
    public void lose() {
        lost = true;
    }

    /** Accepts appends again. Uncommitted records are removed. */
    public void regain() {
        lost = false;
        while (records.size() > highWatermark) {
            records.removeLast();
        }
    }

    /** Limits the number of records in a batch. */
    public void maxBatchRecords(int max) {
        maxBatchRecords = max;
    }
}
