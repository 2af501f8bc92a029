package dev.seedlog.log.segment;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.config.AgeBasis;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.log.io.BatchScan;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.io.LogFile;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log segment: a {@code .log} file of record batches plus its indexes, all named after the segment's base offset. The
 * first record's offset may be greater than the base offset. No offset may exceed the base offset by more than
 * {@link Integer#MAX_VALUE}, because the indexes store 32-bit relative offsets.
 */
public final class Segment {

    /** How long a write proves the file size, which saves a system call for each reader at the end of the log. */
    private static final long SIZE_TRUST_NANOS = Nanos.ofMillis(50);

    private final LogContext context;
    private String directory;
    private final long baseOffset;
    private final LogFile file;
    private final IndexedSearch search;
    private final SegmentCorruption corruption = new SegmentCorruption();
    private final long rollJitterMs;
    private SegmentIndexes indexes;
    /** The log file's temporary suffix during compaction or repair; otherwise empty. */
    private String logEnding;
    /** When this process created or opened the segment. */
    private long createdMs;
    /**
     * The time of the write at position 0. No file stores it, so an opened segment uses the last multiple of
     * {@code segment.ms} before its last write. Unlike the time of the restart, that estimate does not advance with
     * each restart, so a segment takes writes for at most twice {@code segment.ms}.
     */
    private long firstWriteMs;
    private long lastWriteMs;
    private int sizeBytes;
    /** Until this time, the file is assumed to have {@link #sizeBytes}. */
    private long sizeTrustedUntilNanos = Long.MIN_VALUE;
    private long offsetsChecksum = SegmentSummary.EMPTY;
    /** The inventory summary that this segment failed to match. Kept until the records are repaired or discarded. */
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
        this.createdMs = context.clock().clusterMillis();
        this.lastWriteMs = createdMs;
        // segment.jitter.ms (log.roll.jitter.ms, log.roll.jitter.hours) keeps partitions from rolling together.
        this.rollJitterMs = config.segmentJitterMs() <= 0 ? 0
                : context.random().nextInt((int) Math.min(Integer.MAX_VALUE - 1,
                        Math.min(config.segmentJitterMs(), config.segmentMs())) + 1);
    }

    /** Creates the first segment of a new directory, which has no leftover files. */
    public static Segment createFirst(LogContext context, String directory, LogConfig config) {
        return new Segment(context, directory, 0, config, OpenMode.CREATE_NEW, "");
    }

    /** Creates an empty placeholder for a lost segment. It has no files until a truncation makes it active. */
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

    /** Creates an empty segment for a repair. After a crash, recovery deletes it because of its temporary suffix. */
    public static Segment createTemporary(LogContext context, String directory, long baseOffset, LogConfig config) {
        return create(context, directory, baseOffset, config, LogFileNames.TEMPORARY);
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
            throw new CorruptFileException(segment.path(), size + " bytes exceed the size limit");
        }
        segment.sizeBytes = (int) size;
        segment.lastWriteMs = context.disk().lastModifiedMs(segment.path());
        segment.firstWriteMs = segment.lastWriteMs - segment.lastWriteMs % Math.max(1, config.segmentMs());
        segment.offsetsChecksum = size == 0 ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
        return segment;
    }

    /**
     * Opens the indexes, and compares the segment with its summary if there is one.
     *
     * @return false if an index is missing, implausible or inconsistent with the summary, so that all indexes must be
     *     rebuilt
     */
    public boolean openIndexes(@Nullable SegmentSummary summary) {
        if (!indexes.open(sizeBytes) || (summary != null && summary.sizeBytes() != sizeBytes)) {
            return false;
        }
        if (summary != null && summary.coversIndexes()) {
            if (!indexes.check(summary)) {
                return false;
            }
            offsetsChecksum = summary.offsetsChecksum();
        }
        return true;
    }

    /** The summary of the sealed segment. It has only the size while the indexes are not checked. */
    public SegmentSummary summary() {
        if (contradicted != null) {
            return contradicted;
        }
        return indexes.isChecked() ? indexes.summary(sizeBytes, offsetsChecksum) : SegmentSummary.ofSize(sizeBytes);
    }

    /** Whether the segment differs from the given summary. If so, {@link #summary} keeps returning that summary. */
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

    /** Resets the expected offset checksum after batches have been deliberately removed, skipped or discarded. */
    public void forgetOffsets() {
        offsetsChecksum = sizeBytes == 0 ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
        contradicted = null;
    }

    /**
     * Creates empty indexes under temporary names for a rebuild. Rebuilding in place is unsafe, because recovery would
     * trust a half-written index after a power failure. Call {@link SegmentIndexes#replaceOld()} once the new indexes
     * are durable.
     */
    public SegmentIndexes newTemporaryIndexes(LogConfig config) {
        SegmentIndexes temporary = new SegmentIndexes(context, directory, baseOffset, LogFileNames.TEMPORARY, config);
        temporary.delete();
        return temporary;
    }

    /** Closes the current indexes and switches to the rebuilt indexes. */
    public void use(SegmentIndexes rebuilt) {
        indexes.close();
        indexes = rebuilt;
    }

    /** Deletes the index files of an empty segment, so that the segment's replacement can use their names. */
    public void deleteIndexes(LogConfig config) {
        indexes.delete();
        indexes = new SegmentIndexes(context, directory, baseOffset, "", config);
    }

    /** Empties the indexes, to be rebuilt by {@link #noteBatch}. */
    public void resetIndexes() {
        indexes.reset();
        transactionsLost = true;
        offsetsChecksum = corruption.ranges().isEmpty() ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
    }

    /**
     * Appends batches in one write. {@link #noteBatch} then adds them to the indexes.
     *
     * @throws DiskException if that fails; the file is truncated to its former size if the disk allows it
     */
    public void write(BufferSlice[] parts, int count, int lengthBytes) {
        assert !closed : "cannot write to a closed segment";
        assert lengthBytes <= Integer.MAX_VALUE - sizeBytes : "the segment should have been rolled";
        try {
            file.write(sizeBytes, parts, count);
            sizeTrustedUntilNanos = context.clock().nanoTime() + SIZE_TRUST_NANOS;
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
        lastWriteMs = context.clock().clusterMillis();
        if (sizeBytes == 0) {
            firstWriteMs = lastWriteMs;
        }
        sizeBytes += lengthBytes;
        if (lastWriteMs != context.clock().epochMillis()) {
            // The operating system has stored the time of a wrong clock, which a restart would read.
            context.disk().setLastModifiedMs(path(), lastWriteMs);
        }
        context.pageCache().add(lengthBytes);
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

    /**
     * Whether the segment must roll before this append, because a 32-bit position or relative offset would overflow.
     */
    public boolean mustRoll(int batchesBytes, int queuedBytes, long lastOffset) {
        return lastOffset - baseOffset > Integer.MAX_VALUE
                || (long) sizeBytes + queuedBytes + batchesBytes > Integer.MAX_VALUE;
    }

    /** Whether the topic's size, time or index size limit calls for a roll before this append. */
    public boolean shouldRoll(LogConfig config, int batchesBytes, int queuedBytes, long timestampMs) {
        // The limits are segment.bytes (log.segment.bytes) and segment.ms (log.roll.ms, log.roll.hours).
        boolean isFull = (long) sizeBytes + queuedBytes > (long) config.segmentBytes() - batchesBytes
                && sizeBytes + queuedBytes > 0;
        if (isFull || context.faults().at("log.roll")) {
            return true;
        }
        boolean isTooOld = sizeBytes > 0 && spanMs(config, timestampMs) > config.segmentMs() - rollJitterMs;
        return isTooOld || indexes.isFull();
    }

    /** Whether the shard has enough file descriptors and heap for a new segment, given the log's segment count. */
    public boolean mayRoll(int segmentsOfLog) {
        return context.rolls().hasSpace() && context.segments().admitsRoll(sizeBytes, segmentsOfLog);
    }

    /** The time that the segment would span with a batch of this timestamp. */
    private long spanMs(LogConfig config, long timestampMs) {
        long first = firstBatchTimestampMs();
        long timestampSpanMs = first >= 0 ? timestampMs - first : context.clock().clusterMillis() - createdMs;
        if (!config.rollsByWriteTime()) {
            return timestampSpanMs;
        }
        // The first timestamp corrects an estimate that is too early, so that current records roll as in Kafka.
        long writeSpanMs = context.clock().clusterMillis() - Math.max(firstWriteMs, first);
        return Math.max(timestampSpanMs, writeSpanMs);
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
     * Positions the scan at the first batch that contains or follows {@code offset}. The search starts at position
     * {@code from} or later.
     *
     * @return whether there is such a batch
     * @throws CorruptFileException if it finds invalid bytes
     */
    public boolean locate(long offset, int from) {
        return search.locate(offset, from);
    }

    /**
     * The offset at which the batch found by the last {@link #locate} call should begin, unless the log has a gap. This
     * is the end of the previous batch, or the requested offset if the search did not read that batch.
     */
    public long expectedOffset() {
        return search.expectedOffset();
    }

    /**
     * Positions the scan at the first batch at or after {@code fromOffset} whose largest timestamp is at least
     * {@code timestampMs}. Returns false if there is no such batch.
     */
    public boolean locateTimestamp(long timestampMs, long fromOffset) {
        return maxTimestampMs() >= timestampMs && search.locateTimestamp(timestampMs, fromOffset);
    }

    /** An upper bound of the offsets before {@code position}; {@link Long#MAX_VALUE} if it is unknown. */
    public long offsetBoundAt(int position) {
        return search.offsetBoundAt(position);
    }

    /** Whether a lookup has encountered an invalid index entry since the last call. */
    public boolean takeWrongEntry() {
        return search.takeWrongEntry();
    }

    /** Starts the shared scan at a position, skipping known corrupt ranges. */
    public BatchScan scan(long position, int readAheadBytes) {
        return context.scan().start(file, position, sizeBytes, readAheadBytes).skipping(corruption);
    }

    /** The segment's known corrupt or missing ranges. */
    public SegmentCorruption corruption() {
        return corruption;
    }

    /**
     * The position at which to start searching for {@code offset}, according to the offset index. The index entry is
     * not verified against the log file.
     */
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

    /**
     * The position of the first batch that contains or follows {@code offset}, or the segment size if there is none.
     * Looking up the base offset requires no I/O.
     */
    public int positionOf(long offset) {
        if (offset <= baseOffset) {
            return 0;
        }
        return corruption.positionOfFirstFrom(offset, locate(offset, 0) ? (int) context.scan().position() : sizeBytes);
    }

    /**
     * Removes the batches at or above {@code endOffset}, which must be on a batch boundary.
     *
     * @throws CorruptFileException if a corrupt header makes an earlier batch seem to contain the offset
     */
    public void truncateTo(long endOffset) {
        int position = positionOf(endOffset);
        if (endOffset > baseOffset && position < sizeBytes && context.scan().position() == position
                && context.scan().batch().baseOffset() < endOffset && !context.scan().isCrcValid()) {
            throw new CorruptFileException(file.path(), "the batch at position " + position + " is corrupt");
        }
        truncateAtPosition(position, endOffset);
    }

    /** Truncates the file to {@code position}, which is the end of the batch before {@code endOffset}. */
    public void truncateAtPosition(int position, long endOffset) {
        assert position >= 0 && position <= sizeBytes : "a truncation cannot extend a segment";
        indexes.truncateTo(endOffset);
        file.truncate(position);
        corruption.truncateTo(position, endOffset);
        if (position < sizeBytes || contradicted != null) {
            sizeBytes = position;
            forgetOffsets();
        }
        if (position == 0) {
            createdMs = context.clock().clusterMillis();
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

    /** Whether this process holds a descriptor of the log file, which it can still read after a deletion. */
    public boolean isFileOpen() {
        return file.isOpen();
    }

    /** Whether the log file is flushed. */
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

    /** Adds the {@code .deleted} suffix to the segment's files, and returns their new paths. */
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

    /** Quarantines the log file by adding a suffix that recovery ignores, and deletes the indexes. */
    public void quarantine(String ending) {
        context.disk().rename(path(), path() + ending);
        delete();
    }

    /**
     * Deletes the segment's files immediately. The log file is deleted last. Otherwise, after a crash, recovery could
     * pair the leftover indexes of an aborted compaction with the original segment.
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

    /** Changes the log file's temporary suffix. An empty suffix gives the file its final name. */
    public void renameLog(String ending) {
        String old = path();
        logEnding = ending;
        context.disk().rename(old, path());
        file.renamed(path());
    }

    /** Called after the log file has been replaced with an identical copy. */
    public void onFileReplaced() {
        file.onReplaced();
    }

    /** The partition's directory was renamed. */
    public void directoryRenamed(String newDirectory) {
        directory = newDirectory;
        file.renamed(path());
        indexes.onRenamed(newDirectory);
    }

    /** Inherits the {@link #lastWriteMs} of the segment that this complete segment replaces. */
    public void inheritAge(Segment replaced) {
        lastWriteMs = replaced.lastWriteMs;
        context.disk().setLastModifiedMs(path(), lastWriteMs);
    }

    private String path() {
        return LogFileNames.file(directory, baseOffset, LogFileNames.LOG) + logEnding;
    }

    /**
     * Returns a region of the log file. The caller must release it.
     *
     * @throws CorruptFileException if another process has truncated the file. Trying to send such a region would close
     *     the client's connection, which still happens if the truncation immediately follows a write
     */
    public FileRegion region(int position, int lengthBytes) {
        if (context.clock().nanoTime() >= sizeTrustedUntilNanos) {
            requireFileSize((long) position + lengthBytes);
        }
        try {
            return file.region(position, lengthBytes);
        } catch (IllegalArgumentException e) {
            requireFileSize((long) position + lengthBytes);
            throw e;
        }
    }

    private void requireFileSize(long minBytes) {
        if (file.size() < minBytes) {
            throw new CorruptFileException(file.path(), "it ends before byte " + minBytes);
        }
    }

    /** The log file, which contains the record batches. */
    public DiskFile file() {
        return file;
    }

    /** The offset in the segment's name. */
    public long baseOffset() {
        return baseOffset;
    }

    /** The size of the log file. */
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

    /**
     * The timestamp by which the segment ages. As in Kafka, this is the largest record timestamp, or the last write if
     * no record has a timestamp. Corruption may hide the largest timestamp, so a corrupt segment ages from the later
     * of the two.
     */
    public long retentionTimestampMs() {
        boolean isTimestampKnown = maxTimestampMs() >= 0 && corruption.ranges().isEmpty();
        return isTimestampKnown ? maxTimestampMs() : Math.max(maxTimestampMs(), lastWriteMs);
    }

    /** The time from which a retention time with this basis counts. */
    public long ageStartMs(AgeBasis basis) {
        return basis.startMs(retentionTimestampMs(), lastWriteMs);
    }

    /** The wall clock time of the last write. After a restart, this is the file's modification time. */
    public long lastWriteMs() {
        return lastWriteMs;
    }

    /** Whether the segment contains any records. Compaction may leave only batch headers, or nothing at all. */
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
