package dev.seedlog.log.compaction;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.CompactableLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces segments by the compacted one. After a crash the log has either the old segments or the new one. The
 * directory is flushed between the steps, so that a power cut cannot undo a step and keep a later one. The file
 * suffixes are Kafka's: Kafka and Seedlog complete each other's swaps.
 */
final class SegmentSwap {

    /** Each state names the files that are being flushed, and leads to the next. */
    enum State {
        /** The compacted files, named {@code .cleaned}: after a crash, recovery deletes them. */
        FLUSHING,
        /** Their names with {@code .swap}: once these are durable, recovery completes the swap. */
        COMMITTING,
        /** The {@code .deleted} names of the replaced files. Readers see the compacted segment. */
        RETIRING,
        /** The final name of the compacted batches. */
        NAMING_BATCHES,
        /** The final names of their indexes. */
        NAMING_INDEXES,
        /** The swap is complete. */
        DONE
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(SegmentSwap.class);

    private final CompactableLog log;
    private final List<Segment> replaced;
    private final Segment cleaned;
    private final long endOffset;
    private final Runnable onFlushed;
    private State state = State.FLUSHING;
    private int flushing;

    /**
     * @param endOffset the end of the compacted range
     * @param onFlushed called in a later turn, whenever {@link #advance} can continue
     */
    SegmentSwap(CompactableLog log, List<Segment> replaced, Segment cleaned, long endOffset, Runnable onFlushed) {
        this.log = log;
        this.replaced = replaced;
        this.cleaned = cleaned;
        this.endOffset = endOffset;
        this.onFlushed = onFlushed;
    }

    /**
     * Starts the swap. The compacted segment is written and sealed.
     *
     * @param first whether it is the first segment of this compaction. Then the current recovery point must become
     *     durable before offsets are missing: above the recovery point, recovery treats missing offsets as a segment
     *     that a power failure has removed
     */
    void begin(boolean first) {
        List<DiskFile> files = new ArrayList<>(4);
        files.add(cleaned.file());
        files.addAll(cleaned.indexes().files());
        flushing = files.size() + (first ? 3 : 2);
        log.prepareReplacement(replaced, endOffset, this::onOperation);
        for (DiskFile file : files) {
            file.flush((generation, end, failure) -> onOperation(failure));
        }
        log.context().disk().flushDirectory(log.directory(), this::onOperation);
        if (first) {
            log.checkpoint(this::onOperation);
        }
    }

    private void flushDirectory(State next) {
        state = next;
        flushing = 1;
        log.context().disk().flushDirectory(log.directory(), this::onOperation);
    }

    private void onOperation(@Nullable DiskException failure) {
        // The partition may have been deleted meanwhile, and its directory renamed.
        if (failure != null && !log.isClosed()) {
            log.context().health().fail("compacting " + log.directory(), failure);
        }
        if (--flushing == 0 || failure != null) {
            onFlushed.run();
        }
    }

    /**
     * Takes the next step if the last one is durable.
     *
     * @return whether it did; if not, {@code onFlushed} will be called, or a truncation must end first
     */
    boolean advance() {
        if (flushing > 0) {
            return false;
        }
        switch (state) {
            case FLUSHING -> {
                cleaned.indexes().rename(LogFileNames.SWAP);
                cleaned.renameLog(LogFileNames.SWAP);
                flushDirectory(State.COMMITTING);
            }
            case COMMITTING -> {
                if (log.isTruncating()) {
                    return false;
                }
                log.replaceSegments(replaced, cleaned, endOffset);
                logReplacement();
                flushDirectory(State.RETIRING);
            }
            case RETIRING -> {
                if (isInPlace()) {
                    cleaned.renameLog("");
                }
                flushDirectory(State.NAMING_BATCHES);
            }
            case NAMING_BATCHES -> {
                if (isInPlace()) {
                    cleaned.indexes().rename("");
                }
                flushDirectory(State.NAMING_INDEXES);
            }
            case NAMING_INDEXES -> state = State.DONE;
            default -> {
            }
        }
        return true;
    }

    private void logReplacement() {
        // The active segment is never compacted, so another one follows.
        List<Segment> segments = log.segments();
        long nextOffset = segments.get(segments.indexOf(cleaned) + 1).baseOffset();
        log.context().probes().report(LOGGER,
                new LogEvent.Compacted(log.partition(), log.topicId(), log.directory(), cleaned.baseOffset(),
                        nextOffset - 1, replaced.stream().mapToLong(Segment::sizeBytes).sum(), cleaned.sizeBytes()));
    }

    /** Whether the log still has the compacted segment: a truncation or retention may have removed it. */
    private boolean isInPlace() {
        return log.segments().contains(cleaned);
    }

    /** Whether the log still has the old segments. */
    boolean isUndecided() {
        return state == State.FLUSHING || state == State.COMMITTING;
    }

    boolean isDone() {
        return state == State.DONE;
    }

    /** Whether it waits for a truncation, which does not call back. */
    boolean waitsForTruncation() {
        return flushing == 0 && state == State.COMMITTING;
    }

    @Override
    public String toString() {
        return state + (flushing > 0 ? ", " + flushing + " flushes on their way" : "");
    }
}
