package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.BatchScan;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.CorruptBatches;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs one corrupt or missing range in a log. The range is either overwritten in place with the original batches, or
 * removed by truncating the log and fetching again. This class also detects when an operator has restored the file in
 * place.
 *
 * <p>An overwrite starts only after a quarantine copy of the corrupt bytes is durable. The overwrite never changes a
 * valid byte in the segment, so a crash at any step leaves the range either corrupt or repaired, and the indexes remain
 * correct.
 */
public final class RangeRepair {

    private static final Logger LOGGER = LoggerFactory.getLogger(RangeRepair.class);
    private static final int MAX_OVERWRITE_BYTES = 16 * 1_024 * 1_024;

    private final LogState log;
    private final Segment segment;
    private final CorruptRange range;
    @LateInit
    private byte[] batches;
    @LateInit
    private String copyPath;

    private RangeRepair(LogState log, CorruptRange range) {
        this.log = log;
        this.segment =
                log.corruption.isOutdated() ? log.segments.first() : requireNonNull(log.corruption.segmentOf(range));
        this.range = range;
    }

    /**
     * Creates a repair for the log's first corrupt or missing range. Returns null if there is no such range, or if the
     * replica may not fetch yet because a possibly lost tail must first be reported to the controller.
     */
    public static @Nullable RangeRepair ofFirstRange(PartitionLog log) {
        if (!log.corruption().isEmpty()) {
            log.corruption().refresh();
        }
        return log.corruption().isEmpty() || log.corruption().isEndMissing() ? null
                : new RangeRepair(log.state(), log.corruption().all().get(0));
    }

    public CorruptRange range() {
        return range;
    }

    /**
     * The offset to truncate to in order to re-fetch the range: the first missing offset for a hole, otherwise the
     * segment's base offset. If that offset lies in the compacted range, returns the log start offset instead.
     */
    public long refetchOffset() {
        long offset = range.isHole() ? range.startOffset() : segment.baseOffset();
        return offset < log.offsets.compactedBelow() ? log.offsets.start() : Math.max(offset, log.offsets.start());
    }

    /** Whether an in-place overwrite can repair the range. It cannot if producer state replay skipped the batches. */
    public boolean canOverwrite() {
        return log.corruption.segmentOf(range) == segment && !segment.corruption().isSkippedByReplay()
                && !range.isHole()
                && range.overlaps(log.offsets.start(), log.offsets.end()) && range.sizeBytes() <= MAX_OVERWRITE_BYTES
                && range.startOffset() >= log.offsets.start();
    }

    /**
     * Returns the corrupt bytes of a range that {@linkplain #canOverwrite can be overwritten}, if this replica or an
     * earlier leader may have compacted the range. Otherwise returns null.
     *
     * @throws dev.seedlog.log.file.LogDirectoryOffline if they cannot be read
     */
    public @Nullable CorruptBatches readIfCompacted() {
        if (range.startOffset() >= Math.max(log.offsets.compactedBelow(),
                log.config.compacts() ? log.offsets.gapsBelow() : 0)) {
            return null;
        }
        return log.search(() -> new CorruptBatches(readCorrupt(), range.endOffset()));
    }

    private byte[] readCorrupt() {
        byte[] corrupted = new byte[range.sizeBytes()];
        segment.file().read(range.startPosition(), new UnsafeBuffer(corrupted), 0, corrupted.length);
        return corrupted;
    }

    /**
     * Quarantines the corrupt bytes and overwrites them with the original batches, then notifies the log's listener.
     */
    public void overwrite(byte[] original) {
        if (log.corruption.beginOverwrite()) {
            batches = original;
            proceed(null, this::quarantine);
        }
    }

    /**
     * Clears the range if its bytes are valid again because an operator restored the file in place. A range that
     * exceeds {@link SegmentVerification#SLICE_BYTES}, or that producer state replay skipped, is not rechecked until
     * the next startup.
     */
    public void endIfRestored() {
        if (range.isHole() || range.sizeBytes() > SegmentVerification.SLICE_BYTES || log.corruption.isOverwriting()
                || segment.corruption().isSkippedByReplay()) {
            return;
        }
        try {
            if (hasValidBatches()) {
                segment.corruption().remove(range);
                log.corruption.refresh();
            }
        } catch (DiskException e) {
            log.context.health().fail("reading " + log.directory, e);
        }
    }

    private boolean hasValidBatches() {
        BatchScan scan = log.context.scan().start(segment.file(), range.startPosition(), range.endPosition(),
                BatchScan.SCAN_BYTES);
        long offset = range.startOffset();
        BatchScan.Step step = scan.next();
        while (step == BatchScan.Step.BATCH && scan.isCrcValid() && scan.batch().baseOffset() >= offset
                && scan.batch().partitionLeaderEpoch() == log.epochs.epochOf(scan.batch().lastOffset())) {
            offset = scan.batch().nextOffset();
            step = scan.next();
        }
        return step == BatchScan.Step.END && offset <= range.endOffset();
    }

    private void quarantine() {
        byte[] corrupted = readCorrupt();
        copyPath = LogFileNames.file(log.directory, range.startOffset(), LogFileNames.LOG)
                + log.context.newStrayEnding(log.directory, "corrupt");
        DiskFile copy = log.context.disk().open(copyPath, OpenMode.CREATE_NEW);
        try {
            copy.write(0, new BufferSlice[] {BufferSlice.of(corrupted)}, 1);
            copy.flush((generation, end, failure) -> proceed(failure, this::flushDirectory));
        } finally {
            copy.close();
        }
    }

    private void flushDirectory() {
        log.context.disk().flushDirectory(log.directory, failure -> proceed(failure, this::write));
    }

    private void write() {
        segment.file().write(range.startPosition(), new BufferSlice[] {BufferSlice.of(batches)}, 1);
        segment.file().flush((generation, end, failure) -> proceed(failure, this::complete));
    }

    private void complete() {
        log.context.probes().report(LOGGER, new RepairEvent.RepairedRange(log.partition, range.toString(), copyPath));
        log.context.probes().hit("log.corruption.overwritten");
        segment.corruption().remove(range);
        log.corruption.endOverwrite();
    }

    /** Runs the next step, unless the previous step failed or truncation or retention has changed the range. */
    private void proceed(@Nullable DiskException failure, Runnable step) {
        if (log.closed || !log.context.health().isOnline()) {
            return;
        }
        try {
            if (failure != null) {
                throw failure;
            }
            if (canOverwrite()) {
                step.run();
            } else {
                log.corruption.endOverwrite();
            }
        } catch (DiskException e) {
            log.context.health().fail("repairing " + log.directory, e);
        }
    }
}
