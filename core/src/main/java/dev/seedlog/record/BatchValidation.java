package dev.seedlog.record;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The result of {@link BatchValidator}. It is reused for the next batch. */
public final class BatchValidation {

    /** The largest number of invalid records in a response. */
    static final int MAX_DEFECTS = 100;

    private final List<RecordDefect> defects = new ArrayList<>();
    private final List<RecordDefect> shownDefects = Collections.unmodifiableList(defects);

    private BatchError error = BatchError.NONE;
    private String message = "";
    private int batchSizeBytes;
    private int recordCount;
    private long maxTimestamp;
    private int maxTimestampOffsetDelta;
    private boolean rewriteNeeded;
    private Compression storedAs = Compression.NONE;

    BatchValidation() {
    }

    void begin() {
        defects.clear();
        error = BatchError.NONE;
        message = "";
        batchSizeBytes = 0;
        recordCount = 0;
        maxTimestamp = RecordBatch.NO_TIMESTAMP;
        maxTimestampOffsetDelta = -1;
        rewriteNeeded = false;
        storedAs = Compression.NONE;
    }

    void reject(BatchError why, String what) {
        error = why;
        message = what;
        defects.clear();
    }

    void sized(int sizeBytes, int count) {
        batchSizeBytes = sizeBytes;
        recordCount = count;
    }

    void defect(int index, BatchError why) {
        if (defects.size() < MAX_DEFECTS) {
            defects.add(new RecordDefect(index, why));
        }
        if (error == BatchError.NONE || why == BatchError.BAD_TIMESTAMP) {
            error = why;
        }
    }

    void defective(int defectCount) {
        message = defectCount + " of " + recordCount + " records were rejected; first error: "
                + defects.get(0).message();
    }

    void timestamps(long largest, int offsetDelta) {
        maxTimestamp = largest;
        maxTimestampOffsetDelta = offsetDelta;
    }

    void stored(Compression compression, boolean rewrite) {
        storedAs = compression;
        rewriteNeeded = rewrite;
    }

    /** Whether the batch may be appended. */
    public boolean isValid() {
        return error == BatchError.NONE;
    }

    /** The defect, or {@link BatchError#NONE}. */
    public BatchError error() {
        return error;
    }

    /** The error message, or an empty string. */
    public String message() {
        return message;
    }

    /** The first hundred invalid records, in order. Empty if the batch as a whole is invalid. */
    public List<RecordDefect> defects() {
        return shownDefects;
    }

    /** The size of the batch. The payload may continue with an incomplete batch, which is ignored. */
    public int batchSizeBytes() {
        return batchSizeBytes;
    }

    public int recordCount() {
        return recordCount;
    }

    /** The maxTimestamp to store in the batch, in milliseconds: with LogAppendTime, the current time. */
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /** The offset delta of the first record with {@link #maxTimestamp()}; with LogAppendTime, of the last record. */
    public int maxTimestampOffsetDelta() {
        return maxTimestampOffsetDelta;
    }

    /** Whether {@link BatchRewriter} has to rewrite the batch before it is appended. */
    public boolean rewriteNeeded() {
        return rewriteNeeded;
    }

    /** The compression type in the log. */
    public Compression storedAs() {
        return storedAs;
    }
}
