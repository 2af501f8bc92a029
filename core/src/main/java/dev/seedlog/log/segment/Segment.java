package dev.seedlog.log.segment;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A segment of a log: a file of record batches and its indexes, named after the base offset. The first record may have
 * a larger offset. Offsets exceed the base offset by at most {@link Integer#MAX_VALUE}.
 */
public final class Segment {

    private static final List<String> INDEXES =
            List.of(LogFileNames.INDEX, LogFileNames.TIME_INDEX, LogFileNames.TXN_INDEX);
    private static final String[] SUFFIXES = {
        LogFileNames.LOG, LogFileNames.INDEX, LogFileNames.TIME_INDEX, LogFileNames.TXN_INDEX};

    private final LogContext context;
    private String directory;
    private final long baseOffset;
    private final LogFile file;
    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;
    private final TransactionIndex transactionIndex;
    private final SegmentDamage damage = new SegmentDamage();
    private final long rollJitterMs;
    /** The suffixes of the file of batches and of the indexes while a compaction replaces them; else empty. */
    private String logEnding;
    private String indexEnding;
    private long createdMs;
    private int sizeBytes;
    private long bytesSinceIndexEntry;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    private long maxTimestampOffset;
    private long firstBatchTimestampMs = RecordBatch.NO_TIMESTAMP;
    private boolean firstBatchTimestampKnown;
    private boolean transactionsLost;
    private boolean closed;

    private Segment(LogContext context, String directory, long baseOffset, LogConfig config,
            @Nullable OpenMode mode, String ending) {
        this.context = context;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.logEnding = ending;
        this.indexEnding = ending;
        this.file = mode == null ? LogFile.missing(context, path(LogFileNames.LOG))
                : LogFile.open(context, path(LogFileNames.LOG), mode);
        // Each index is limited to segment.index.bytes (log.index.size.max.bytes).
        this.offsetIndex = new OffsetIndex(context, path(LogFileNames.INDEX), baseOffset,
                config.segmentIndexBytes());
        this.timeIndex = new TimeIndex(context, path(LogFileNames.TIME_INDEX), baseOffset,
                config.segmentIndexBytes());
        this.transactionIndex = new TransactionIndex(context, path(LogFileNames.TXN_INDEX), baseOffset);
        context.segments().addSegments(1);
        this.createdMs = context.clock().epochMillis();
        this.maxTimestampOffset = baseOffset;
        // segment.jitter.ms (log.roll.jitter.ms, log.roll.jitter.hours) keeps partitions from rolling together.
        this.rollJitterMs = config.segmentJitterMs() <= 0 ? 0
                : context.random().nextInt((int) Math.min(Integer.MAX_VALUE - 1,
                        Math.min(config.segmentJitterMs(), config.segmentMs())) + 1);
    }

    /** Creates the first segment of a new directory, which has no leftover files. */
    public static Segment createFirst(LogContext context, String directory, LogConfig config) {
        return new Segment(context, directory, 0, config, OpenMode.CREATE_NEW, "");
    }

    /** An empty segment in the place of a lost one. It has no files until a truncation makes it the active one. */
    public static Segment missing(LogContext context, String directory, long baseOffset, LogConfig config) {
        return new Segment(context, directory, baseOffset, config, null, "");
    }

    /** Creates an empty segment. Leftover files with its name are truncated or deleted. */
    public static Segment create(LogContext context, String directory, long baseOffset, LogConfig config) {
        return create(context, directory, baseOffset, config, "");
    }

    /**
     * Creates an empty segment for a compaction. After a crash, recovery deletes it because of its suffix {@code
     * .cleaned}.
     */
    public static Segment createCleaned(LogContext context, String directory, long baseOffset, LogConfig config) {
        return create(context, directory, baseOffset, config, LogFileNames.CLEANED);
    }

    private static Segment create(LogContext context, String directory, long baseOffset, LogConfig config,
            String ending) {
        Segment segment = new Segment(context, directory, baseOffset, config, OpenMode.CREATE, ending);
        if (segment.file.size() > 0) {
            segment.file.truncate(0);
        }
        for (String suffix : INDEXES) {
            SmallFiles.deleteIfExists(context.disk(), segment.path(suffix));
        }
        return segment;
    }

    /**
     * Opens an existing segment, without reading its indexes.
     *
     * @throws CorruptFileException if its file is too large for a segment
     */
    public static Segment open(LogContext context, String directory, long baseOffset, LogConfig config) {
        Segment segment = new Segment(context, directory, baseOffset, config, OpenMode.READ_WRITE, "");
        long size = segment.file.size();
        if (size > Integer.MAX_VALUE) {
            segment.close();
            throw new CorruptFileException(segment.path(LogFileNames.LOG), size + " bytes are too many");
        }
        segment.sizeBytes = (int) size;
        return segment;
    }

    /** Reads the indexes; false if one is missing or corrupt, so that all must be rebuilt. */
    public boolean openIndexes() {
        boolean transactions = context.disk().exists(path(LogFileNames.TXN_INDEX));
        if (transactions && !transactionIndex.open()) {
            return false;
        }
        if (!context.disk().exists(path(LogFileNames.INDEX))
                || !context.disk().exists(path(LogFileNames.TIME_INDEX))) {
            return false;
        }
        if (!offsetIndex.open(sizeBytes) || !timeIndex.open()) {
            return false;
        }
        maxTimestampMs = timeIndex.lastTimestamp();
        maxTimestampOffset = timeIndex.lastOffset();
        return true;
    }

    /**
     * Rebuilds the indexes beside the existing ones, not in place: after a power failure, recovery would trust an index
     * that is half written. {@link #replaceIndexes()} follows when they are durable.
     */
    public void makeIndexesAside() {
        offsetIndex.close();
        timeIndex.close();
        transactionIndex.close();
        indexEnding = LogFileNames.TEMPORARY;
        indexesRenamed("");
    }

    /** Replaces the indexes by the rebuilt ones. */
    public void replaceIndexes() {
        if (!context.disk().exists(path(LogFileNames.TXN_INDEX))) {
            SmallFiles.deleteIfExists(context.disk(), LogFileNames.file(directory, baseOffset, LogFileNames.TXN_INDEX));
        }
        renameIndexes("");
    }

    /** Empties the indexes, to be rebuilt by {@link #noteBatch}. */
    public void resetIndexes() {
        if (transactionIndex.file() == null && context.disk().exists(path(LogFileNames.TXN_INDEX))) {
            transactionIndex.open();
        }
        offsetIndex.reset();
        timeIndex.reset();
        transactionIndex.reset();
        transactionsLost = true;
        maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        maxTimestampOffset = baseOffset;
        bytesSinceIndexEntry = 0;
    }

    /**
     * Appends batches in one write. {@link #noteBatch} then adds them to the indexes.
     *
     * @throws DiskException if that fails; the file is truncated to its former size if the disk allows it
     */
    public void write(BufferSlice[] parts, int count, int lengthBytes) {
        try {
            file.write(sizeBytes, parts, count);
        } catch (DiskException e) {
            try {
                if (logEnding.isEmpty()) {
                    TruncationMarker.put(context.disk(), directory);
                }
                file.truncate(sizeBytes);
                context.probes().hit("log.write.cut");
            } catch (DiskException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        sizeBytes += lengthBytes;
    }

    /** Adds the next batch, which is at {@code position}, to the indexes. */
    public void noteBatch(RecordBatch batch, int position, int indexIntervalBytes) {
        long timestampMs = batch.maxTimestamp();
        if (position == 0) {
            firstBatchTimestampMs = timestampMs;
            firstBatchTimestampKnown = true;
        }
        noteTimestamp(batch);
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            offsetIndex.append(batch.lastOffset(), position);
            timeIndex.maybeAppend(maxTimestampMs, maxTimestampOffset);
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += batch.sizeBytes();
    }

    /** Adds an aborted transaction to the transaction index. */
    public void noteAborted(AbortedTransaction aborted) {
        transactionIndex.append(aborted);
    }

    /** Whether the transaction index must be rebuilt together with the producer state. */
    public boolean transactionsLost() {
        return transactionsLost;
    }

    /** The transaction index was rebuilt. */
    public void onTransactionsFound() {
        transactionsLost = false;
    }

    /** Whether the format of the files makes the segment roll before batches of this size and last offset. */
    public boolean mustRoll(int batchesBytes, int queuedBytes, long lastOffset) {
        return lastOffset - baseOffset > Integer.MAX_VALUE
                || (long) sizeBytes + queuedBytes + batchesBytes > Integer.MAX_VALUE;
    }

    /** Whether the topic's settings make the segment roll before batches of this size and timestamp. */
    public boolean shouldRoll(LogConfig config, int batchesBytes, int queuedBytes, long timestampMs) {
        // The limits are segment.bytes (log.segment.bytes) and segment.ms (log.roll.ms, log.roll.hours).
        return (long) sizeBytes + queuedBytes > (long) config.segmentBytes() - batchesBytes
                && sizeBytes + queuedBytes > 0
                || context.faults().at("log.roll")
                || sizeBytes > 0 && waitedMs(timestampMs) > config.segmentMs() - rollJitterMs
                || offsetIndex.isFull() || timeIndex.isFull();
    }

    /** Whether the shard has descriptors and heap for another segment of a log with so many. */
    public boolean mayRoll(int segmentsOfLog) {
        return context.rolls().hasRoom() && context.segments().admitsRoll(sizeBytes, segmentsOfLog);
    }

    private long waitedMs(long timestampMs) {
        long first = firstBatchTimestampMs();
        return first >= 0 ? timestampMs - first : context.clock().epochMillis() - createdMs;
    }

    /** The largest timestamp of the first batch; negative if there is none. */
    public long firstBatchTimestampMs() {
        if (!firstBatchTimestampKnown) {
            BatchScan scan = context.scan().start(file, 0, sizeBytes, RecordBatch.HEADER_SIZE_BYTES);
            if (scan.next() == BatchScan.Step.BATCH) {
                firstBatchTimestampMs = scan.batch().maxTimestamp();
            }
            firstBatchTimestampKnown = true;
        }
        return firstBatchTimestampMs;
    }

    /**
     * Moves the scan to the batch with {@code offset}, or to the next one. The search starts at {@code from} or later.
     *
     * @return whether there is such a batch
     * @throws CorruptFileException if it finds invalid bytes
     */
    public boolean locate(long offset, int from) {
        if (locateLargeBatch(offset, from)) {
            return true;
        }
        int start = Math.max(from, offsetIndex.lookup(offset));
        BatchScan scan = scan(start, BatchScan.LOOKUP_BYTES);
        while (true) {
            BatchScan.Step step = scan.next();
            if (step == BatchScan.Step.END) {
                return false;
            }
            if (step == BatchScan.Step.INVALID) {
                throw corrupt(scan);
            }
            if (scan.batch().lastOffset() >= offset) {
                return true;
            }
        }
    }

    /** Large batches all have an index entry, so one header shows whether the entry is the batch with the offset. */
    private boolean locateLargeBatch(long offset, int from) {
        int position = offsetIndex.ceilingAfterGap(offset, BatchScan.LOOKUP_BYTES);
        return position >= from && scan(position, BatchScan.LOOKUP_BYTES).nextHeader() == BatchScan.Step.BATCH
                && context.scan().batch().baseOffset() <= offset && offset <= context.scan().batch().lastOffset();
    }

    /**
     * Moves the scan to the first batch from {@code fromOffset} on with this timestamp or a later one; false if there
     * is none.
     */
    public boolean locateTimestamp(long timestampMs, long fromOffset) {
        if (maxTimestampMs < timestampMs || !locate(Math.max(timeIndex.lookupBefore(timestampMs), fromOffset), 0)) {
            return false;
        }
        BatchScan scan = context.scan();
        while (scan.batch().maxTimestamp() < timestampMs) {
            BatchScan.Step step = scan.next();
            if (step == BatchScan.Step.INVALID) {
                throw corrupt(scan);
            }
            if (step == BatchScan.Step.END) {
                return false;
            }
        }
        return true;
    }

    /** Starts the shard's scan at a position. It skips known damage. */
    public BatchScan scan(long position, int readAheadBytes) {
        return context.scan().start(file, position, sizeBytes, readAheadBytes).skipping(damage);
    }

    /** The known damage. */
    public SegmentDamage damage() {
        return damage;
    }

    /** The position at which a search for {@code offset} starts. */
    public int positionBefore(long offset) {
        return offsetIndex.lookup(offset);
    }

    private CorruptFileException corrupt(BatchScan scan) {
        return new CorruptFileException(path(LogFileNames.LOG), "at position " + scan.position() + ": "
                + scan.problem());
    }

    /** Reads the offset after the last batch from the file; -1 if the file does not end with a complete batch. */
    public long readNextOffset() {
        long next = baseOffset;
        BatchScan scan = context.scan().start(file, offsetIndex.lastPosition(), sizeBytes, BatchScan.LOOKUP_BYTES);
        while (true) {
            BatchScan.Step step = scan.next();
            if (step != BatchScan.Step.BATCH) {
                return step == BatchScan.Step.END ? next : -1;
            }
            noteTimestamp(scan.batch());
            next = scan.batch().nextOffset();
        }
    }

    /** The position of the batch with {@code offset} or the next one, or the size. The base offset needs no read. */
    public int positionOf(long offset) {
        if (offset <= baseOffset) {
            return 0;
        }
        return damage.positionOfFirstFrom(offset, locate(offset, 0) ? (int) context.scan().position() : sizeBytes);
    }

    /** Removes the batches from {@code endOffset} on, which is not within a batch. */
    public void truncateTo(long endOffset) {
        cutAt(positionOf(endOffset), endOffset);
    }

    /** Truncates the file to {@code position}, which is the end of the batch before {@code endOffset}. */
    public void cutAt(int position, long endOffset) {
        offsetIndex.truncateTo(endOffset);
        timeIndex.truncateTo(endOffset);
        transactionIndex.truncateTo(endOffset);
        file.truncate(position);
        damage.truncateTo(position, endOffset);
        sizeBytes = position;
        bytesSinceIndexEntry = 0;
        maxTimestampMs = timeIndex.lastTimestamp();
        maxTimestampOffset = timeIndex.lastOffset();
        if (position == 0) {
            createdMs = context.clock().epochMillis();
            firstBatchTimestampKnown = false;
            firstBatchTimestampMs = RecordBatch.NO_TIMESTAMP;
        } else {
            noteTimestampsBehind(timeIndex.lastOffset());
        }
    }

    private void noteTimestampsBehind(long offset) {
        BatchScan scan = scan(offsetIndex.lookup(offset), BatchScan.LOOKUP_BYTES);
        while (scan.next() == BatchScan.Step.BATCH) {
            noteTimestamp(scan.batch());
        }
    }

    /** Ignores batches that only have their header after a compaction: no record has their timestamp. */
    private void noteTimestamp(RecordBatch batch) {
        if (batch.maxTimestamp() > maxTimestampMs && batch.recordCount() > 0) {
            maxTimestampMs = batch.maxTimestamp();
            maxTimestampOffset = batch.lastOffset();
        }
    }

    /** Writes the rest of the indexes, when the segment rolls or the log closes. */
    public void seal() {
        timeIndex.maybeAppend(maxTimestampMs, maxTimestampOffset);
        offsetIndex.seal();
        timeIndex.seal();
    }

    /** Adds the files of the indexes, which {@link #seal} has written. */
    public void addIndexFiles(List<DiskFile> files) {
        files.add(offsetIndex.file());
        files.add(timeIndex.file());
        if (transactionIndex.file() != null) {
            files.add(transactionIndex.file());
        }
    }

    /** Whether the file of batches is flushed. */
    public boolean isFlushed() {
        return file.isFlushed();
    }

    /** Adds the files with unflushed writes. */
    public void addUnflushed(List<DiskFile> files) {
        for (LogFile each : new LogFile[] {file, offsetIndex.file(), timeIndex.file(), transactionIndex.file()}) {
            if (each != null && !each.isFlushed()) {
                files.add(each);
            }
        }
    }

    /** Renames the files to those of a deleted segment, and returns their new paths. */
    public List<String> renameDeleted() {
        List<String> renamed = new ArrayList<>(SUFFIXES.length);
        for (String suffix : SUFFIXES) {
            String path = path(suffix);
            if (context.disk().exists(path)) {
                context.disk().rename(path, path + LogFileNames.DELETED);
                renamed.add(path + LogFileNames.DELETED);
            }
        }
        file.renamed(path(LogFileNames.LOG) + LogFileNames.DELETED);
        indexesRenamed(LogFileNames.DELETED);
        return renamed;
    }

    /** Renames the file of batches so that it is ignored, and deletes the indexes. */
    public void setAside(String ending) {
        context.disk().rename(path(LogFileNames.LOG), path(LogFileNames.LOG) + ending);
        delete();
    }

    /**
     * Deletes the files at once. The file of batches is the last one: without it, recovery would use the indexes of an
     * abandoned compaction for the segment that was not replaced.
     */
    public void delete() {
        close();
        for (String suffix : INDEXES) {
            SmallFiles.deleteIfExists(context.disk(), path(suffix));
        }
        SmallFiles.deleteIfExists(context.disk(), path(LogFileNames.LOG));
    }

    /** Closes the files. */
    public void close() {
        context.segments().addSegments(closed ? 0 : -1);
        closed = true;
        file.close();
        offsetIndex.close();
        timeIndex.close();
        transactionIndex.close();
    }

    /** Changes the suffix of the file of batches. Without a suffix, it is in use. */
    public void renameLog(String ending) {
        String old = path(LogFileNames.LOG);
        logEnding = ending;
        context.disk().rename(old, path(LogFileNames.LOG));
        file.renamed(path(LogFileNames.LOG));
    }

    /** Changes the suffix of the index files. */
    public void renameIndexes(String ending) {
        for (String suffix : INDEXES) {
            String plain = LogFileNames.file(directory, baseOffset, suffix);
            if (context.disk().exists(plain + indexEnding)) {
                context.disk().rename(plain + indexEnding, plain + ending);
            }
        }
        indexEnding = ending;
        indexesRenamed("");
    }

    /** The partition's directory was renamed. */
    public void directoryRenamed(String newDirectory) {
        directory = newDirectory;
        file.renamed(path(LogFileNames.LOG));
        indexesRenamed("");
    }

    private void indexesRenamed(String suffix) {
        offsetIndex.renamed(path(LogFileNames.INDEX) + suffix);
        timeIndex.renamed(path(LogFileNames.TIME_INDEX) + suffix);
        transactionIndex.renamed(path(LogFileNames.TXN_INDEX) + suffix);
    }

    /** Takes over the age of a segment that it replaces. */
    public void inheritAge(Segment replaced) {
        createdMs = replaced.createdMs;
    }

    private String path(String suffix) {
        return LogFileNames.file(directory, baseOffset, suffix)
                + (suffix.equals(LogFileNames.LOG) ? logEnding : indexEnding);
    }

    /** A region of the file of batches. The caller must release it. */
    public FileRegion region(int position, int lengthBytes) {
        return file.region(position, lengthBytes);
    }

    /** The file of batches. */
    public DiskFile file() {
        return file;
    }

    /** The offset in the segment's name. */
    public long baseOffset() {
        return baseOffset;
    }

    /** The size of the file of batches. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** The largest timestamp of its batches, or {@link RecordBatch#NO_TIMESTAMP}. */
    public long maxTimestampMs() {
        return maxTimestampMs;
    }

    /** The last offset of the batch with the largest timestamp. */
    public long maxTimestampOffset() {
        return maxTimestampOffset;
    }

    /** The timestamp for retention by time: the largest one of its records, or else the time when it was opened. */
    public long retentionTimestampMs() {
        return maxTimestampMs >= 0 ? maxTimestampMs : createdMs;
    }

    /** Whether it has a record. A compaction may leave only the headers of batches, or nothing at all. */
    public boolean hasRecords() {
        if (maxTimestampMs >= 0) {
            return true;
        }
        BatchScan scan = context.scan().start(file, 0, sizeBytes, BatchScan.LOOKUP_BYTES);
        BatchScan.Step step = scan.next();
        while (step == BatchScan.Step.BATCH && scan.batch().recordCount() == 0) {
            step = scan.next();
        }
        return step != BatchScan.Step.END;
    }

    /** The index of aborted transactions. */
    public TransactionIndex transactions() {
        return transactionIndex;
    }

    public OffsetIndex offsetIndex() {
        return offsetIndex;
    }

    /** The size of the larger one of the two indexes. */
    public int indexSizeBytes() {
        return Math.max(offsetIndex.entries() * OffsetIndex.ENTRY_BYTES, timeIndex.entries() * TimeIndex.ENTRY_BYTES);
    }

    TimeIndex timeIndex() {
        return timeIndex;
    }

    @Override
    public String toString() {
        return "segment " + path(LogFileNames.LOG) + " of " + sizeBytes + " bytes";
    }
}
