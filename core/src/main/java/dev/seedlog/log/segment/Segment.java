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

    private final LogContext context;
    private String directory;
    private final long baseOffset;
    private final LogFile file;
    private final IndexedSearch search;
    private final SegmentDamage damage = new SegmentDamage();
    private final long rollJitterMs;
    private SegmentIndexes indexes;
    /** The suffix of the file of batches while a compaction replaces it; else empty. */
    private String logEnding;
    private long createdMs;
    private int sizeBytes;
    private long offsetsChecksum = SegmentSummary.EMPTY;
    /** The summary from which the batches differ. The inventory keeps it until they are repaired or given up. */
    private @Nullable SegmentSummary contradicted;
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
        this.file = mode == null ? LogFile.missing(context, path())
                : LogFile.open(context, path(), mode);
        this.indexes = new SegmentIndexes(context, directory, baseOffset, ending, config);
        this.search = new IndexedSearch(this, context.scan());
        context.segments().addSegments(1);
        this.createdMs = context.clock().epochMillis();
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
        segment.indexes.delete();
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
            throw new CorruptFileException(segment.path(), size + " bytes are too many");
        }
        segment.sizeBytes = (int) size;
        segment.offsetsChecksum = size == 0 ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
        return segment;
    }

    /**
     * Opens the indexes, and compares the segment with its summary if there is one.
     *
     * @return false if an index is missing, implausible or not the expected one, so that all must be rebuilt
     */
    public boolean openIndexes(@Nullable SegmentSummary summary) {
        if (!indexes.open(sizeBytes)
                || summary != null && (summary.sizeBytes() != sizeBytes || !indexes.check(summary))) {
            return false;
        }
        offsetsChecksum = summary == null ? offsetsChecksum : summary.offsetsChecksum();
        return true;
    }

    /** The summary of the sealed segment; null while its indexes are not checked. */
    public @Nullable SegmentSummary summary() {
        return contradicted != null || !indexes.isChecked() ? contradicted
                : indexes.summary(sizeBytes, offsetsChecksum);
    }

    /** Whether the batches are not those of a summary. If so, {@link #summary} returns that one from now on. */
    public boolean contradicts(SegmentSummary summary) {
        boolean differs = summary.sizeBytes() != sizeBytes
                || SegmentSummary.differ(summary.offsetsChecksum(), offsetsChecksum);
        contradicted = differs ? summary : null;
        return differs;
    }

    /** The checksum that the offsets of the batches should have; see {@link SegmentSummary#offsetsChecksum}. */
    public long offsetsChecksum() {
        return offsetsChecksum;
    }

    /** Takes the batches as they are from now on, because some were removed, skipped or given up. */
    public void forgetOffsets() {
        offsetsChecksum = sizeBytes == 0 ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
        contradicted = null;
    }

    /**
     * Creates empty indexes beside the segment's own. Indexes are not rebuilt in place: after a power failure, recovery
     * would trust one that is half written. {@link SegmentIndexes#replaceOld()} follows when they are durable.
     */
    public SegmentIndexes newIndexesAside(LogConfig config) {
        SegmentIndexes aside = new SegmentIndexes(context, directory, baseOffset, LogFileNames.TEMPORARY, config);
        aside.delete();
        return aside;
    }

    /** Closes the indexes, and uses others from now on. */
    public void use(SegmentIndexes rebuilt) {
        indexes.close();
        indexes = rebuilt;
    }

    /** Empties the indexes, to be rebuilt by {@link #noteBatch}. */
    public void resetIndexes() {
        indexes.reset();
        transactionsLost = true;
        offsetsChecksum = damage.ranges().isEmpty() ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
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
        if (position == 0) {
            firstBatchTimestampMs = batch.maxTimestamp();
            firstBatchTimestampKnown = true;
        }
        offsetsChecksum = SegmentSummary.offsetsChecksumAfter(offsetsChecksum, batch);
        indexes.add(batch, position, indexIntervalBytes);
    }

    /** Adds an aborted transaction to the transaction index. */
    public void noteAborted(AbortedTransaction aborted) {
        indexes.add(aborted);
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
                || indexes.isFull();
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
        return search.locate(offset, from);
    }

    /**
     * Moves the scan to the first batch from {@code fromOffset} on with this timestamp or a later one; false if there
     * is none.
     */
    public boolean locateTimestamp(long timestampMs, long fromOffset) {
        return maxTimestampMs() >= timestampMs && search.locateTimestamp(timestampMs, fromOffset);
    }

    /** An upper bound of the offsets before {@code position}; {@link Long#MAX_VALUE} if it is unknown. */
    public long offsetBoundAt(int position) {
        return search.offsetBoundAt(position);
    }

    /** Whether a search has met a wrong index entry since the last call. */
    public boolean takeWrongEntry() {
        return search.takeWrongEntry();
    }

    /** Starts the shard's scan at a position. It skips known damage. */
    public BatchScan scan(long position, int readAheadBytes) {
        return context.scan().start(file, position, sizeBytes, readAheadBytes).skipping(damage);
    }

    /** The known damage. */
    public SegmentDamage damage() {
        return damage;
    }

    /** The position at which a search for {@code offset} starts, if the index is right. It reads no batch. */
    public int positionBefore(long offset) {
        int position = indexes.offsets().lookup(offset);
        return position < 0 || position >= sizeBytes ? 0 : position;
    }

    /** Reads the offset after the last batch from the file; -1 if the file does not end with a complete batch. */
    public long readNextOffset() {
        long next = baseOffset;
        BatchScan scan =
                context.scan().start(file, indexes.offsets().lastPosition(), sizeBytes, BatchScan.LOOKUP_BYTES);
        while (true) {
            BatchScan.Step step = scan.next();
            if (step != BatchScan.Step.BATCH) {
                return step == BatchScan.Step.END ? next : -1;
            }
            indexes.noteTimestamp(scan.batch());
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
        truncateAtPosition(positionOf(endOffset), endOffset);
    }

    /** Truncates the file to {@code position}, which is the end of the batch before {@code endOffset}. */
    public void truncateAtPosition(int position, long endOffset) {
        indexes.truncateTo(endOffset);
        file.truncate(position);
        damage.truncateTo(position, endOffset);
        if (position < sizeBytes || contradicted != null) {
            sizeBytes = position;
            forgetOffsets();
        }
        if (position == 0) {
            createdMs = context.clock().epochMillis();
            firstBatchTimestampKnown = false;
            firstBatchTimestampMs = RecordBatch.NO_TIMESTAMP;
        } else {
            noteTimestampsBehind(indexes.maxTimestampOffset());
        }
    }

    private void noteTimestampsBehind(long offset) {
        for (BatchScan.Step step = search.moveBefore(offset, 0); step == BatchScan.Step.BATCH;) {
            indexes.noteTimestamp(context.scan().batch());
            step = context.scan().next();
        }
    }

    /** Writes the rest of the indexes, when the segment rolls or the log closes. */
    public void seal() {
        indexes.seal();
    }

    /** Whether the file of batches is flushed. */
    public boolean isFlushed() {
        return file.isFlushed();
    }

    /** Adds the files with unflushed writes. */
    public void addUnflushed(List<DiskFile> files) {
        if (!file.isFlushed()) {
            files.add(file);
        }
        indexes.logFiles().stream().filter(each -> !each.isFlushed()).forEach(files::add);
    }

    /** Renames the files to those of a deleted segment, and returns their new paths. */
    public List<String> renameDeleted() {
        List<String> renamed = new ArrayList<>();
        if (context.disk().exists(path())) {
            context.disk().rename(path(), path() + LogFileNames.DELETED);
            renamed.add(path() + LogFileNames.DELETED);
        }
        file.renamed(path() + LogFileNames.DELETED);
        renamed.addAll(indexes.rename(indexes.ending() + LogFileNames.DELETED));
        return renamed;
    }

    /** Renames the file of batches so that it is ignored, and deletes the indexes. */
    public void setAside(String ending) {
        context.disk().rename(path(), path() + ending);
        delete();
    }

    /**
     * Deletes the files at once. The file of batches is the last one: without it, recovery would use the indexes of an
     * abandoned compaction for the segment that was not replaced.
     */
    public void delete() {
        close();
        indexes.delete();
        SmallFiles.deleteIfExists(context.disk(), path());
    }

    /** Closes the files. */
    public void close() {
        context.segments().addSegments(closed ? 0 : -1);
        closed = true;
        file.close();
        indexes.close();
    }

    /** Changes the suffix of the file of batches. Without a suffix, it is in use. */
    public void renameLog(String ending) {
        String old = path();
        logEnding = ending;
        context.disk().rename(old, path());
        file.renamed(path());
    }

    /** The file of batches was replaced by an equal one. */
    public void onFileReplaced() {
        file.onReplaced();
    }

    /** The partition's directory was renamed. */
    public void directoryRenamed(String newDirectory) {
        directory = newDirectory;
        file.renamed(path());
        indexes.onRenamed(newDirectory);
    }

    /** Takes over the age of a segment that it replaces. */
    public void inheritAge(Segment replaced) {
        createdMs = replaced.createdMs;
    }

    private String path() {
        return LogFileNames.file(directory, baseOffset, LogFileNames.LOG) + logEnding;
    }

    /**
     * A region of the file of batches. The caller must release it.
     *
     * @throws CorruptFileException if another process has cut the file. Sending the region would close a connection
     */
    public FileRegion region(int position, int lengthBytes) {
        if (file.size() < (long) position + lengthBytes) {
            throw new CorruptFileException(file.path(), "it ends before byte " + (position + lengthBytes));
        }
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
        return indexes.maxTimestampMs();
    }

    /** The last offset of the batch with the largest timestamp. */
    public long maxTimestampOffset() {
        return indexes.maxTimestampOffset();
    }

    /** The timestamp for retention by time: the largest one of its records, or else the time when it was opened. */
    public long retentionTimestampMs() {
        return maxTimestampMs() >= 0 ? maxTimestampMs() : createdMs;
    }

    /** The time when it was created, or opened by this process. */
    public long createdMs() {
        return createdMs;
    }

    /** Whether it has a record. A compaction may leave only the headers of batches, or nothing at all. */
    public boolean hasRecords() {
        if (maxTimestampMs() >= 0) {
            return true;
        }
        BatchScan scan = context.scan().start(file, 0, sizeBytes, BatchScan.LOOKUP_BYTES);
        BatchScan.Step step = scan.next();
        while (step == BatchScan.Step.BATCH && scan.batch().recordCount() == 0) {
            step = scan.next();
        }
        return step != BatchScan.Step.END;
    }

    public SegmentIndexes indexes() {
        return indexes;
    }

    @Override
    public String toString() {
        return "segment " + path() + " of " + sizeBytes + " bytes";
    }
}
