package dev.seedlog.log.compaction;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.SegmentRewrites;
import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.integrity.BatchSequence;
import dev.seedlog.log.segment.BatchChunks;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs one compaction run on a log. Compaction runs on the same event loop as client requests, so each call to
 * {@link #advance} does a bounded amount of work, and can pause in the middle of a batch.
 *
 * <p>The first pass maps each key in the dirty range to its latest offset, stopping early if the key map fills up. The
 * second pass copies all segments up to the last mapped offset and omits superseded records. Consecutive small segments
 * are grouped into one output segment, which replaces them through a {@link SegmentSwap}. Finally, the cleaner
 * checkpoint is updated.
 *
 * <p>The active segment is never compacted, and retention deletes no segments during the run. Batches are verified as
 * they are read, so that a corrupt key cannot cause valid records to be removed.
 */
final class LogCompaction implements SegmentRewrites.Rewrite {

    /** The steps. MAPPING, COPYING and SWAPPING may lead to ABANDONED, and every state to STOPPED. */
    enum State {
        /** Maps keys to offsets. Then COPYING. */
        MAPPING,
        /** Copies a group of segments into one. Then SWAPPING. */
        COPYING,
        /** Replaces the group with its compacted copy. Followed by COPYING for the next group, or by RECORDING. */
        SWAPPING,
        /** Writes the end of the compacted range to the checkpoint. Then DONE. */
        RECORDING,
        /** The compaction is complete. */
        DONE,
        /** The log was truncated or cannot be read. Copies that are not swapped in are deleted. */
        ABANDONED,
        /** The log was closed. */
        STOPPED
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(LogCompaction.class);

    private static final int PREFETCHED_BYTES = 1024 * 1024;

    private final CompactableLog log;
    private final KeyMapper mapper;
    private final BatchFilter filter;
    private final CleanerMetrics metrics;
    private final long sliceWork;
    private final Runnable wake;
    private final BatchChunks chunks = new BatchChunks();
    private final CleanableRange range;
    private final List<Segment> segments = new ArrayList<>();
    /** The segment groups that remain to be copied. Each group becomes one segment. */
    private final List<List<Segment>> groups = new ArrayList<>();
    private CleanedTransactions transactions = new CleanedTransactions(aborted -> {});
    private State state = State.MAPPING;
    /** The index of the current segment: in {@link #segments} while mapping, in {@link #group} while copying. */
    private int segmentNumber;
    /** The read position in the current segment. */
    private int position;
    /** Validates the batches of the current segment; null until reading of the segment starts. */
    private @Nullable BatchSequence sequence;
    /** The batches loaded from {@link #position}, kept across event loop iterations until processed; otherwise null. */
    private @Nullable BatchCursor chunk;
    /** Whether the chunk's current batch has been only partly processed. */
    private boolean isInBatch;
    /** Whether the current batch is aborted data or an obsolete transaction marker. */
    private boolean isDiscarded;
    /** The segment that was last prefetched, up to position {@link #warmEnd}. */
    private @Nullable Segment warmSegment;
    private int warmEnd;
    private boolean prefetching;
    /** The offset below which all dirty keys are in the key map. */
    private long mappedEndOffset;
    /** The segments currently being copied into {@link #output}. */
    @LateInit
    private List<Segment> group;
    private @Nullable CleanedSegment output;
    private @Nullable SegmentSwap swap;
    /** Whether to abort once the current swap, which is already committed, has completed. */
    private boolean abandoning;
    private @Nullable RuntimeException failure;
    private boolean ranOutOfSpace;
    private long workedBytes;
    private long sizeBefore;

    LogCompaction(CompactableLog log, CleanableRange range, CleanerConfig settings, KeyMapper mapper,
            BatchFilter filter, CleanerMetrics metrics, long sliceWork, Runnable wake) {
        this.log = log;
        this.range = range;
        this.mapper = mapper;
        this.filter = filter;
        this.metrics = metrics;
        this.sliceWork = sliceWork;
        this.wake = wake;
        for (Segment segment : log.segments()) {
            if (segment.baseOffset() < range.endOffset()) {
                segments.add(segment);
            }
        }
        this.mappedEndOffset = range.firstDirtyOffset();
        this.segmentNumber = log.segmentNumberOf(range.firstDirtyOffset());
        this.sizeBefore = logSizeBytes();
        mapper.begin(range, settings);
        log.beginCompaction(this);
    }

    /**
     * Performs a bounded amount of work, or nothing while waiting for the disk.
     *
     * @return whether to call again immediately. If false, the compaction has ended, {@link #wake} will be called, or
     *     {@link #needsPolling} is true
     */
    boolean advance() {
        try {
            log.context().health().check();
            return switch (state) {
                case MAPPING -> map();
                case COPYING -> copy();
                case SWAPPING -> swap();
                default -> false;
            };
        } catch (DiskException e) {
            if (e.kind() == DiskException.Kind.NO_SPACE && state == State.COPYING) {
                // The log is unchanged, and there may be enough space the next time.
                LOGGER.warn("Failed to compact {}: {}", log.directory(), e.getMessage());
                ranOutOfSpace = true;
                abandon();
                return false;
            }
            end(State.ABANDONED);
            throw log.context().health().fail("compacting " + log.directory(), e);
        } catch (LogDirectoryOffline e) {
            end(State.ABANDONED);
            throw e;
        } catch (CorruptFileException | BadBatchException e) {
            if (e instanceof BadBatchException bad && bad.error() == BatchError.MEMORY_SHORT) {
                LOGGER.info("Postponed compaction of {}: {}", log.directory(), e.getMessage());
                abandon();
                return false;
            }
            List<Segment> read = state == State.MAPPING ? segments : group;
            if (segmentNumber < read.size()) {
                log.suspect(read.get(segmentNumber));
            }
            failure = e;
            abandon();
            return false;
        }
    }

    private boolean map() {
        if (segmentNumber == segments.size()) {
            mapped();
            return true;
        }
        Segment segment = segments.get(segmentNumber);
        if (sequence == null) {
            begin(segment);
            // Mapping starts at the first dirty offset, so ignore transactions that ended before it.
            long from = Math.max(segment.baseOffset(), range.firstDirtyOffset());
            transactions.add(log.abortedTransactions(from, endOf(segmentNumber)));
        }
        if (position == segment.sizeBytes()) {
            mappedEndOffset = Math.max(mappedEndOffset, endOf(segmentNumber));
            end(segment);
            return true;
        }
        if (!loadChunk(segment)) {
            return false;
        }
        for (long work = 0; work < sliceWork;) {
            if (!isInBatch && !nextBatch(segment)) {
                break;
            }
            work += mapSlice(requireChunk().batch());
        }
        return true;
    }

    private void begin(Segment segment) {
        sequence = log.sequenceOf(segment);
        position = 0;
    }

    private void end(Segment segment) {
        // The active segment is never compacted, so another segment follows.
        long endOffset = log.segments().get(log.segmentNumberOf(segment.baseOffset()) + 1).baseOffset();
        requireNonNull(sequence).checkEnd(endOffset);
        sequence = null;
        segmentNumber++;
    }

    /** Loads the next batches. Returns false if the compaction must first wait for a prefetch or for memory. */
    private boolean loadChunk(Segment segment) {
        if (chunk == null && isWarm(segment)) {
            chunk = chunks.tryLoad(segment, position, filter.memory()::tryCopy);
        }
        return chunk != null;
    }

    /** Advances to the next batch of the chunk. Returns false after the last one, and releases the chunk. */
    private boolean nextBatch(Segment segment) {
        if (chunk == null) {
            return false;
        }
        if (chunk.next() == BatchCursor.Step.BATCH) {
            // A corrupt key could supersede the records of a different key.
            if (!chunk.batch().isCrcValid()) {
                throw new CorruptFileException(segment.file().path(), "the checksum of " + chunk.batch() + " is wrong");
            }
            requireNonNull(sequence).check(chunk.batch());
            return true;
        }
        if (chunk.position() == 0) {
            throw new CorruptFileException(segment.file().path(), "at position " + position + ": " + chunk.problem());
        }
        if (state == State.COPYING) {
            metrics.read(chunk.position());
        }
        position += chunk.position();
        workedBytes += chunk.position();
        releaseChunk();
        return false;
    }

    private void releaseChunk() {
        chunk = null;
        if (filter.memory().isReserving()) {
            mapper.releaseBatch();
            filter.releaseBatch();
        }
    }

    /** Whether the next bytes of a segment are in memory. If not, they are prefetched. */
    private boolean isWarm(Segment segment) {
        boolean isInWarmRange = segment == warmSegment && position < warmEnd;
        if (prefetching || isInWarmRange) {
            return !prefetching;
        }
        prefetching = true;
        warmSegment = segment;
        warmEnd = position + Math.min(PREFETCHED_BYTES, segment.sizeBytes() - position);
        FileRegion region = segment.region(position, warmEnd - position);
        segment.file().prefetch(region, problem -> {
            // If the prefetch has failed, the read will fail, too, and report the error.
            prefetching = false;
            wake.run();
        });
        region.release();
        return false;
    }

    /** The end offset of a segment. */
    private long endOf(int number) {
        return number + 1 < segments.size() ? segments.get(number + 1).baseOffset() : range.endOffset();
    }

    /** Adds the batch's next keys to the map, and returns the work performed. Mapping ends if the map is full. */
    private long mapSlice(RecordBatch batch) {
        if (batch.nextOffset() <= range.firstDirtyOffset()) {
            return batch.sizeBytes();
        }
        if (!isInBatch && (transactions.isDiscarded(batch) || batch.isControl())) {
            mappedEndOffset = Math.max(mappedEndOffset, batch.nextOffset());
            return 0;
        }
        long work = mapper.mapSlice(batch, isInBatch);
        if (work == KeyMapper.FULL) {
            log.context().probes().hit("log.cleaner.map-full");
            segmentNumber = segments.size();
            releaseChunk();
            isInBatch = false;
            return 0;
        }
        isInBatch = mapper.isInBatch();
        if (!isInBatch) {
            mappedEndOffset = Math.max(mappedEndOffset, batch.nextOffset());
        }
        return work;
    }

    private void mapped() {
        if (mappedEndOffset <= range.firstDirtyOffset()) {
            failure = new IllegalStateException("the keys of a single batch do not fit in"
                    + " log.cleaner.dedupe.buffer.size (" + mapper.maxBytes() + " bytes)");
            abandon();
            return;
        }
        metrics.mapped(mapper.usedBytes(), mapper.maxBytes());
        segments.removeIf(segment -> segment.baseOffset() >= mappedEndOffset);
        groups.addAll(grouped());
        transactions = new CleanedTransactions(aborted -> requireOutput().segment().noteAborted(aborted));
        filter.begin(log, mappedEndOffset, range);
        state = State.COPYING;
        beginGroup();
    }

    /** Groups consecutive segments that fit into one segment. */
    private List<List<Segment>> grouped() {
        List<List<Segment>> all = new ArrayList<>();
        long bytes = 0;
        long indexBytes = 0;
        for (int number = 0; number < segments.size(); number++) {
            Segment segment = segments.get(number);
            bytes += segment.sizeBytes();
            indexBytes += segment.indexes().sizeBytes();
            List<Segment> last = all.isEmpty() ? null : all.getLast();
            if (last == null || bytes > log.config().segmentBytes() || indexBytes > log.config().segmentIndexBytes()
                    || endOf(number) - 1 - last.get(0).baseOffset() > Integer.MAX_VALUE) {
                last = new ArrayList<>();
                all.add(last);
                bytes = segment.sizeBytes();
                indexBytes = segment.indexes().sizeBytes();
            }
            last.add(segment);
        }
        return all;
    }

    private void beginGroup() {
        group = groups.remove(0);
        segmentNumber = 0;
        sequence = null;
        output = new CleanedSegment(Segment.createCleaned(log.context(), log.directory(), group.get(0).baseOffset(),
                log.config()), log.config().indexIntervalBytes());
    }

    private boolean copy() {
        if (segmentNumber == group.size()) {
            requireOutput().flush();
            requireOutput().segment().seal();
            requireOutput().segment().inheritAge(group.getLast());
            swap = new SegmentSwap(log, group, requireOutput().segment(), range.endOffset(), wake);
            state = State.SWAPPING;
            swap.begin(group.get(0) == segments.get(0));
            return false;
        }
        Segment segment = group.get(segmentNumber);
        if (sequence == null) {
            begin(segment);
            long groupEnd = groups.isEmpty() ? range.endOffset() : groups.get(0).get(0).baseOffset();
            long end = segmentNumber + 1 < group.size() ? group.get(segmentNumber + 1).baseOffset() : groupEnd;
            transactions.add(log.abortedTransactions(segment.baseOffset(), end));
        }
        if (position == segment.sizeBytes()) {
            end(segment);
            return true;
        }
        if (!loadChunk(segment)) {
            return false;
        }
        long untilWork = filter.work() + sliceWork;
        while (filter.work() < untilWork && (isInBatch || nextBatch(segment))) {
            copySlice(requireChunk().batch());
        }
        return true;
    }

    private void copySlice(RecordBatch batch) {
        if (!isInBatch) {
            isDiscarded = transactions.isDiscarded(batch);
        }
        BufferSlice left = filter.filter(batch, isDiscarded);
        isInBatch = left == BatchFilter.UNFINISHED;
        if (left != null && !isInBatch) {
            if (!log.context().space().tryTakeForCompaction(left.lengthBytes())) {
                throw new DiskException(DiskException.Kind.NO_SPACE, log.directory(), "not enough disk space for the"
                        + " compacted copy", null);
            }
            requireOutput().add(left);
            workedBytes += left.lengthBytes();
            metrics.written(left.lengthBytes());
        }
    }

    private boolean swap() {
        if (!requireNonNull(swap).advance()) {
            return false;
        }
        if (!swap.isDone()) {
            return false;
        }
        swap = null;
        output = null;
        if (abandoning) {
            end(State.ABANDONED);
            return false;
        }
        if (!groups.isEmpty()) {
            state = State.COPYING;
            beginGroup();
            return true;
        }
        LOGGER.debug("compacted {} up to offset {}: {} bytes, {} before", log.directory(), mappedEndOffset,
                logSizeBytes(), sizeBefore);
        state = State.RECORDING;
        log.context().checkpoints().cleaned(log.partition(), mappedEndOffset, this::onRecorded);
        return false;
    }

    private void onRecorded(@Nullable DiskException problem) {
        if (state != State.RECORDING) {
            return;
        }
        end(State.DONE);
        if (problem != null) {
            log.context().health().fail("writing a checkpoint", problem);
        }
        wake.run();
    }

    private void end(State last) {
        state = last;
        log.endCompaction();
        mapper.release();
        filter.release();
        chunks.release();
        try {
            if (last != State.STOPPED && log.context().health().isOnline() && !log.isTruncating()) {
                log.resumeRetention();
            }
        } catch (LogDirectoryOffline e) {
            LOGGER.debug("{} is offline; its listener was notified", log.directory());
        }
    }

    /** Aborts the compaction. A segment swap that has already been committed still completes. */
    private void abandon() {
        if (swap != null && !swap.isUndecided()) {
            abandoning = true;
            return;
        }
        if (state == State.RECORDING || hasEnded()) {
            return;
        }
        Segment unfinished = output == null ? null : output.segment();
        boolean wasSwapping = swap != null;
        output = null;
        swap = null;
        end(State.ABANDONED);
        try {
            if (unfinished != null) {
                unfinished.delete();
            }
            if (wasSwapping) {
                log.abandonReplacement();
            }
        } catch (DiskException e) {
            log.context().health().fail("compacting " + log.directory(), e);
        }
        wake.run();
    }

    /** Aborts an undecided segment swap, so that the inventory lists every segment after a clean shutdown. */
    @Override
    public void onClosing() {
        if (swap != null && swap.isUndecided()) {
            swap.revoke();
            stop();
        }
    }

    /**
     * Stops the compaction when the log closes. When the log is next loaded, recovery deletes unfinished files or
     * completes the segment swap.
     */
    @Override
    public void stop() {
        if (output != null && (swap == null || swap.isUndecided())) {
            output.segment().close();
        }
        end(State.STOPPED);
        wake.run();
    }

    @Override
    public void onTruncated(long startOffset, long endOffset) {
        if (endOffset < range.endOffset() || startOffset == endOffset) {
            abandon();
        }
    }

    @Override
    public void onCorruptionFound() {
        abandon();
    }

    /** Whether the compaction is complete. */
    boolean isDone() {
        return state == State.DONE;
    }

    boolean hasEnded() {
        return state == State.DONE || state == State.ABANDONED || state == State.STOPPED;
    }

    /** Whether the compaction is waiting for memory or for a truncation, neither of which triggers a callback. */
    boolean needsPolling() {
        boolean isReading = (state == State.MAPPING || state == State.COPYING) && !prefetching;
        return isReading || (state == State.SWAPPING && requireNonNull(swap).waitsForTruncation());
    }

    /** The reason why the log cannot be compacted. */
    @Nullable RuntimeException failure() {
        return failure;
    }

    /** Whether the compaction was abandoned because the compacted copy did not fit on the disk. */
    boolean ranOutOfSpace() {
        return ranOutOfSpace;
    }

    /** Returns the number of bytes read and written since the last call. */
    long takeWorkedBytes() {
        long bytes = workedBytes;
        workedBytes = 0;
        return bytes;
    }

    /** The size of the log's dirty section when the compaction started. */
    long dirtyBytes() {
        return range.dirtyBytes();
    }

    private long logSizeBytes() {
        return log.segments().stream().mapToLong(Segment::sizeBytes).sum();
    }

    @Override
    public String toString() {
        return "compaction of " + log.directory() + ", " + state + (swap == null ? "" : " " + swap);
    }

    /** The chunk, after it has been loaded. */
    private BatchCursor requireChunk() {
        return requireNonNull(chunk);
    }

    /** The output, while a group is being copied. */
    private CleanedSegment requireOutput() {
        return requireNonNull(output);
    }
}
