package dev.seedlog.log;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Inventory} of a log up to date. A segment is listed once its name is flushed, and has a summary once
 * it is sealed and flushed. Both end before a truncation or a compaction changes the segment.
 */
final class InventoryFile {

    private final LogState log;
    private @Nullable CheckpointFile file;
    private int writes;
    private boolean changed;
    private boolean closing;
    /** The base offset of the active segment in the last flush. */
    private long flushedBaseOffset = -1;
    /** The last flushed segment when the list was up to date. */
    private @Nullable Segment lastFlushed;
    /** The segments that a compaction replaces. */
    private List<Segment> replaced = List.of();
    private long requestedGapsBelow;

    InventoryFile(LogState log) {
        this.log = log;
    }

    /** A flush is complete that began when the segment at this offset was the active one. */
    void onFlushed(long activeBaseOffset) {
        flushedBaseOffset = activeBaseOffset;
        changed |= closing;
    }

    /** The content may have changed for another reason than a new segment. */
    void onChanged() {
        changed = true;
    }

    /** The active segment is sealed for a clean shutdown. */
    void onClosing() {
        closing = true;
    }

    /** A truncation is durable, so the offsets after the log end have no gaps. */
    void onTruncated() {
        log.offsets.forbidGapsAfterEnd();
        requestedGapsBelow = 0;
        changed = true;
    }

    /** Whether {@link #update} may have something to write. Called after each flush, so it reads no list. */
    boolean isOutdated() {
        return changed || lastFlushed != log.segments.get(lastFlushedNumber());
    }

    boolean isWriting() {
        return writes > 0;
    }

    private int lastFlushedNumber() {
        long end = log.offsets.flushedEnd();
        return Math.max(0, log.segments.floor(end == flushedBaseOffset ? end : end - 1));
    }

    /** Raises {@link LogView#gapsBelow} as soon as that is durable, and then calls {@code done}. */
    void allowGapsBelow(long offset, DiskDone done) {
        requestedGapsBelow = Math.max(requestedGapsBelow, offset);
        update(failure -> {
            if (failure == null) {
                log.offsets.allowGapsBelow(offset);
            }
            done.onDone(failure);
        });
    }

    /** Unlists the segments that a compaction is about to replace, and allows its gaps. */
    void prepareReplacement(List<Segment> segments, long compactedBelow, DiskDone done) {
        replaced = List.copyOf(segments);
        allowGapsBelow(compactedBelow, done);
    }

    /** The compacted segment has taken their place, and is listed. */
    void onReplaced() {
        replaced = List.of();
        update();
    }

    /** Makes the current content durable. A failure takes the directory offline. */
    void update() {
        try {
            update(this::onUpdated);
        } catch (DiskException e) {
            onUpdated(e);
        }
    }

    private void onUpdated(@Nullable DiskException failure) {
        if (failure != null) {
            log.context.health().fail("writing the inventory of " + log.directory, failure);
        }
    }

    /** Makes the current content durable. {@code done} is called at once if it is already. */
    void update(DiskDone done) {
        lastFlushed = log.segments.get(lastFlushedNumber());
        changed = false;
        if (writes == 0 && current().equals(log.inventory)) {
            done.onDone(null);
            return;
        }
        if (file == null) {
            file = new CheckpointFile(log.context.flushQueue(), log.directory,
                    LogFileNames.SEGMENTS, this::encode);
        }
        writes++;
        file.write(failure -> {
            writes--;
            done.onDone(failure);
        });
    }

    private Inventory current() {
        List<Inventory.Listed> listed = new ArrayList<>();
        int last = lastFlushedNumber();
        for (int number = 0; number <= last; number++) {
            Segment segment = log.segments.get(number);
            boolean isSealed = number < last || closing && log.offsets.flushedEnd() == log.offsets.end();
            int replacedAt = replaced.indexOf(segment);
            SegmentSummary summary = isSealed && replacedAt < 0 ? segment.summary() : null;
            // The log start offset stands for the first segment.
            if (replacedAt <= 0 && (number > 0 || summary != null)) {
                listed.add(new Inventory.Listed(segment.baseOffset(), summary));
            }
        }
        return new Inventory(log.offsets.start(), Math.max(log.offsets.gapsBelow(), requestedGapsBelow),
                log.epochsChecksum,
                listed);
    }

    private byte[] encode() {
        log.inventory = current();
        return log.inventory.encode();
    }

    /** Reads the file, and returns whether it has what was written last. If not, the next update writes it again. */
    boolean verify() {
        Inventory found = Inventory.read(log.context.disk(), log.directory);
        if (writes > 0 || log.inventory == null
                || Objects.requireNonNullElse(found, Inventory.EMPTY).equals(log.inventory)) {
            return true;
        }
        log.inventory = null;
        changed = true;
        return false;
    }

    /** Ends all writes without a callback, because the log is closed or its directory is renamed. */
    void abandon() {
        if (file != null) {
            file.abandon();
        }
        file = null;
        writes = 0;
    }
}
