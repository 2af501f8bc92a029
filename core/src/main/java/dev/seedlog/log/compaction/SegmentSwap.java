package dev.seedlog.log.compaction;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a group of segments with their compacted segment, so that after a crash the log contains either the old
 * segments or the new segment. The swap is a sequence of renames. The directory is flushed after each step, so that a
 * power failure cannot undo one step while keeping a later step. The file suffixes match Kafka's, so either broker can
 * complete a swap that the other started.
 */
final class SegmentSwap {

    /** The steps of the swap, in order. Each state waits for a flush before moving to the next. */
    enum State {
        /** Flushing the {@code .cleaned} files. After a crash, recovery deletes them. */
        FLUSHING,
        /** Flushing the renames to {@code .swap}. Once they are durable, recovery would complete the swap. */
        COMMITTING,
        /** Flushing the renames of the old files to {@code .deleted}. Readers now see the compacted segment. */
        RETIRING,
        /** Flushing the rename of the compacted log file to its final name. */
        NAMING_BATCHES,
        /** Flushing the renames of the index files to their final names. */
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
     * @param onFlushed called asynchronously whenever {@link #advance} can continue
     */
    SegmentSwap(CompactableLog log, List<Segment> replaced, Segment cleaned, long endOffset, Runnable onFlushed) {
        this.log = log;
        this.replaced = replaced;
        this.cleaned = cleaned;
        this.endOffset = endOffset;
        this.onFlushed = onFlushed;
    }

    /**
     * Starts the swap. The compacted segment must already be written and sealed.
     *
     * @param first whether this is the first swap of the compaction run. If so, the recovery point is checkpointed
     *     before any offset gaps appear, because recovery interprets a gap above the recovery point as a segment lost
     *     in a power failure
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
     * Performs the next step if the previous step is durable.
     *
     * @return whether a step was performed; if not, {@code onFlushed} will be called, or a truncation must finish first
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

    /**
     * Makes the next recovery discard an undecided swap. This takes a single rename, because a power failure could undo
     * only some of several deletions, and recovery would then install a segment without its transaction index.
     */
    void revoke() {
        try {
            if (state == State.COMMITTING) {
                cleaned.renameLog(LogFileNames.CLEANED);
            }
            log.abandonReplacement();
        } catch (DiskException e) {
            log.context().health().fail("compacting " + log.directory(), e);
        }
    }

    private void logReplacement() {
        // The active segment is never compacted, so another segment follows.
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

    /**
     * Whether the swap is waiting for a truncation to finish. There is no callback for that, so the caller must poll.
     */
    boolean waitsForTruncation() {
        return flushing == 0 && state == State.COMMITTING;
    }

    @Override
    public String toString() {
        return state + (flushing > 0 ? ", " + flushing + " flushes in progress" : "");
    }
}
