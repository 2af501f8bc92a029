package dev.seedlog.log.compaction;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.log.CompactableLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces segments by the compacted one. After a crash the log has either the old segments or the new one. The
 * directory is flushed between the steps, so that a power cut cannot undo a step and keep a later one. The file
 * suffixes are Kafka's: Kafka and Seedlog complete each other's swaps.
 */
final class SegmentSwap {

    /** Each stage names the files that are being flushed, and leads to the next. */
    enum Stage {
        /** The compacted files, named {@code .cleaned}: after a crash, recovery deletes them. */
        FORCING,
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

    private final CompactableLog log;
    private final List<Segment> replaced;
    private final Segment cleaned;
    private final long endOffset;
    private final Runnable onForced;
    private Stage stage = Stage.FORCING;
    private int forcing;

    /**
     * @param endOffset the end of the compacted range
     * @param onForced called in a later turn, whenever {@link #advance} can continue
     */
    SegmentSwap(CompactableLog log, List<Segment> replaced, Segment cleaned, long endOffset, Runnable onForced) {
        this.log = log;
        this.replaced = replaced;
        this.cleaned = cleaned;
        this.endOffset = endOffset;
        this.onForced = onForced;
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
        cleaned.addIndexFiles(files);
        forcing = files.size() + (first ? 3 : 2);
        log.unlistMerged(replaced, this::onOperation);
        for (DiskFile file : files) {
            file.force((generation, end, failure) -> onOperation(failure));
        }
        log.context().disk().forceDirectory(log.directory(), this::onOperation);
        if (first) {
            log.checkpoint(this::onOperation);
        }
    }

    private void forceDirectory(Stage next) {
        stage = next;
        forcing = 1;
        log.context().disk().forceDirectory(log.directory(), this::onOperation);
    }

    private void onOperation(DiskException failure) {
        // The partition may have been deleted meanwhile, and its directory renamed.
        if (failure != null && !log.isClosed()) {
            log.context().health().fail("compacting " + log.directory(), failure);
        }
        if (--forcing == 0 || failure != null) {
            onForced.run();
        }
    }

    /**
     * Takes the next step if the last one is durable.
     *
     * @return whether it did; if not, {@code onForced} will be called, or a truncation must end first
     */
    boolean advance() {
        if (forcing > 0) {
            return false;
        }
        switch (stage) {
            case FORCING -> {
                cleaned.renameIndexes(LogFileNames.SWAP);
                cleaned.renameLog(LogFileNames.SWAP);
                forceDirectory(Stage.COMMITTING);
            }
            case COMMITTING -> {
                if (log.isTruncating()) {
                    return false;
                }
                log.replaceSegments(replaced, cleaned, endOffset);
                forceDirectory(Stage.RETIRING);
            }
            case RETIRING -> {
                if (isInPlace()) {
                    cleaned.renameLog("");
                }
                forceDirectory(Stage.NAMING_BATCHES);
            }
            case NAMING_BATCHES -> {
                if (isInPlace()) {
                    cleaned.renameIndexes("");
                }
                forceDirectory(Stage.NAMING_INDEXES);
            }
            case NAMING_INDEXES -> stage = Stage.DONE;
            default -> { }
        }
        return true;
    }

    /** Whether the log still has the compacted segment: a truncation or retention may have removed it. */
    private boolean isInPlace() {
        return log.segments().contains(cleaned);
    }

    /** Whether the log still has the old segments. */
    boolean isUndecided() {
        return stage == Stage.FORCING || stage == Stage.COMMITTING;
    }

    boolean isDone() {
        return stage == Stage.DONE;
    }

    /** Whether it waits for a truncation, which does not call back. */
    boolean waitsForTruncation() {
        return forcing == 0 && stage == Stage.COMMITTING;
    }

    @Override
    public String toString() {
        return stage + (forcing > 0 ? ", " + forcing + " forces on their way" : "");
    }
}
