package dev.seedlog.log;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log's {@link Inventory} file, the segment list that recovery uses to detect missing or corrupt files, up to
 * date. A segment is added to the inventory once its directory entry is durable. Its summary (size and checksums) is
 * added once the segment is sealed and flushed. Entries and summaries are removed before a truncation or compaction
 * invalidates them, so that recovery does not mistake the change for corruption.
 */
public final class InventoryFile {

    private final LogState log;
    private final TombstoneExpiration expiration;
    /** Null until the first write, and after the partition directory is renamed. */
    private @Nullable CheckpointFile file;
    /** The inventory on disk, or the inventory being written if a write is in progress; null if unknown. */
    private @Nullable Inventory written = Inventory.EMPTY;
    /** The checksum of the leader epoch checkpoint on disk, or of the checkpoint being written. */
    private long epochsChecksum = Inventory.NO_CHECKSUM;
    /** The number of updates that are not durable yet. */
    private int writes;
    /** Whether anything but the last flushed segment may have changed since the previous update. */
    private boolean changed;
    /** Set by a clean shutdown, which also records the active segment's summary. */
    private boolean closing;
    /** The base offset of the active segment in the last flush. */
    private long flushedBaseOffset = -1;
    /** The last flushed segment at the time of the previous update. */
    private @Nullable Segment lastFlushed;
    /** The segments that a running compaction is about to replace. */
    private List<Segment> replaced = List.of();
    /** Whether the {@link #replaced} segments will stay, and wait for a directory flush to be listed again. */
    private boolean isReplacementAbandoned;
    /** The highest offset passed to {@link #allowGapsBelow} since the last truncation. */
    private long requestedGapsBelow;

    InventoryFile(LogState log) {
        this.log = log;
        this.expiration = new TombstoneExpiration(log, this);
    }

    TombstoneExpiration expiration() {
        return expiration;
    }

    void onRecovered(RecoveredState recovered) {
        written = recovered.inventory();
        expiration.onRecovered(Objects.requireNonNullElse(written, Inventory.EMPTY));
        epochsChecksum = recovered.epochsChecksum();
    }

    /** Called when the leader epoch checkpoint is about to be written with these entries. */
    void onWritingEpochs(List<EpochEntry> epochs) {
        epochsChecksum = LeaderEpochCache.checksum(epochs);
    }

    /** Reads the leader epoch checkpoint, and returns false if it differs from the checkpoint that was written. */
    boolean matchesEpochsOnDisk() {
        return epochsChecksum == Inventory.NO_CHECKSUM || new LeaderEpochCache().load(log.context, log.directory(),
                Long.MAX_VALUE, found -> found == epochsChecksum);
    }

    /** Called when a flush completes, with the base offset of the segment that was active when the flush started. */
    void onFlushed(long activeBaseOffset) {
        flushedBaseOffset = activeBaseOffset;
        changed |= closing;
    }

    /** Called when the inventory may have changed for a reason other than a new segment. */
    void onChanged() {
        changed = true;
    }

    /** The active segment is sealed for a clean shutdown. */
    void onClosing() {
        closing = true;
    }

    /** Called once a truncation is durable. Offset gaps are no longer permitted beyond the new log end offset. */
    void onTruncated() {
        log.offsets.forbidGapsAfterEnd();
        requestedGapsBelow = 0;
        changed = true;
    }

    /** Whether {@link #update} may have something to write. Runs after every flush, so it avoids building the list. */
    boolean isOutdated() {
        return changed || lastFlushed != log.segments.get(lastFlushedNumber());
    }

    public boolean isWriting() {
        return writes > 0;
    }

    private int lastFlushedNumber() {
        long end = log.offsets.flushedEnd();
        return Math.max(0, log.segments.floor(end == flushedBaseOffset ? end : end - 1));
    }

    /** Persists a higher {@link LogView#gapsBelow}, applies it once it is durable, and then calls {@code done}. */
    void allowGapsBelow(long offset, DiskDone done) {
        requestedGapsBelow = Math.max(requestedGapsBelow, offset);
        update(failure -> {
            if (failure == null) {
                log.offsets.allowGapsBelow(offset);
            }
            done.onDone(failure);
        });
    }

    /** Removes the segments that compaction is about to replace, and permits offset gaps in the compacted range. */
    public void prepareReplacement(List<Segment> segments, long compactedBelow, DiskDone done) {
        replaced = List.copyOf(segments);
        isReplacementAbandoned = false;
        allowGapsBelow(compactedBelow, done);
    }

    /** Called when the compacted segment is discarded. Until that is durable, recovery could finish the swap. */
    public void onReplacementAbandoned() {
        isReplacementAbandoned = true;
    }

    /** Called when all changes to the partition directory are durable. */
    void onDirectoryDurable() {
        if (isReplacementAbandoned) {
            isReplacementAbandoned = false;
            replaced = List.of();
            changed = true;
        }
    }

    /** Adds the compacted segment to the inventory after it has replaced the original segments. */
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
            log.context.health().fail("writing the inventory of " + log.directory(), failure);
        }
    }

    /** Persists the current inventory. Calls {@code done} immediately if the file is already up to date. */
    void update(DiskDone done) {
        lastFlushed = log.segments.get(lastFlushedNumber());
        changed = false;
        if (writes == 0 && current().equals(written)) {
            done.onDone(null);
            return;
        }
        if (file == null) {
            file = new CheckpointFile(log.context.flushQueue(), log.directory(),
                    LogFileNames.INVENTORY, this::encode);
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
            boolean isSealed = number < last || (closing && log.offsets.flushedEnd() == log.offsets.end());
            int replacedAt = replaced.indexOf(segment);
            SegmentSummary summary = isSealed && replacedAt < 0 ? segment.summary() : null;
            // The first segment needs no entry unless it has a summary, because the log start offset implies that it
            // exists.
            if (replacedAt <= 0 && (number > 0 || summary != null)) {
                listed.add(new Inventory.Listed(segment.baseOffset(), summary));
            }
        }
        long start = log.offsets.start();
        long usedBelow = log.corruption.usedBelow() > log.offsets.flushedEnd() ? log.corruption.usedBelow() : 0;
        return new Inventory(start, log.epochs().epochOf(start - 1),
                Math.max(log.offsets.gapsBelow(), requestedGapsBelow), expiration.compactedByAllBelow(),
                expiration.expiredBelow(), usedBelow, log.corruption.lostFrom(), epochsChecksum, listed);
    }

    private byte[] encode() {
        written = current();
        return written.encode();
    }

    /** Returns whether the file on disk matches the last inventory written. If not, the next update rewrites it. */
    public boolean verify() {
        Inventory found = Inventory.read(log.context.disk(), log.directory());
        if (writes > 0 || written == null
                || Objects.requireNonNullElse(found, Inventory.EMPTY).equals(written)) {
            return true;
        }
        written = null;
        changed = true;
        return false;
    }

    /** Cancels all writes without running their callbacks, when the log is closed or its directory is renamed. */
    void abandon() {
        if (file != null) {
            file.abandon();
        }
        file = null;
        writes = 0;
    }
}
