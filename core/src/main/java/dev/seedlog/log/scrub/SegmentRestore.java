package dev.seedlog.log.scrub;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.LogState;
import dev.seedlog.log.LogStorage;
import dev.seedlog.log.PendingFlushes;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentTailCopy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recreates a segment file that was unlinked while the broker was running. The batches are copied from the open file
 * descriptor, which may refer to the last remaining copy of the data.
 */
public final class SegmentRestore {

    private static final Logger LOGGER = LoggerFactory.getLogger(SegmentRestore.class);

    private final LogStorage storage;
    private final Segment segment;
    private final String path;
    private final SegmentTailCopy copy;

    /** Starts to copy a segment that {@linkplain #isNeeded needs it}. */
    SegmentRestore(LogStorage storage, Segment segment) {
        this.storage = storage;
        this.segment = segment;
        this.path = segment.file().path();
        storage.state.context.probes().report(LOGGER, new RepairEvent.RestoredSegment(storage.state.partition, path));
        SmallFiles.deleteIfExists(storage.state.context.disk(), path + LogFileNames.TEMPORARY);
        this.copy = new SegmentTailCopy(storage.state.context.disk(), segment, 0, path);
    }

    /**
     * Recreates the deleted segments of a log that is about to be closed, if there is enough disk space. Blocks until
     * they are copied.
     *
     * @throws LogDirectoryOffline if that fails
     */
    public static void beforeClose(LogStorage storage) {
        LogState log = storage.state;
        if (!log.isUsable() || !storage.isAppendable()) {
            return;
        }
        try {
            for (Segment segment : log.segments.all()) {
                if (segment.isFileOpen() && isNeeded(log, segment)
                        && log.context.space().hasSpare(segment.sizeBytes())) {
                    new SegmentRestore(storage, segment).complete();
                }
            }
        } catch (DiskException e) {
            throw log.context.health().fail("restoring a segment of " + log.directory(), e);
        }
    }

    private void complete() {
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = advance();
        }
    }

    static boolean isNeeded(LogState log, Segment segment) {
        return segment.sizeBytes() > 0 && !log.context.disk().exists(segment.file().path());
    }

    /** Copies the next slice. Returns true when the copy is complete, or is aborted because the segment was renamed. */
    boolean advance() {
        LogState log = storage.state;
        if (!path.equals(segment.file().path())) {
            close();
            return true;
        }
        if (!copy.advance()) {
            return false;
        }
        log.context.probes().hit("log.scrub.segment-restored");
        segment.onFileReplaced();
        new PendingFlushes(log, "restoring a segment of", () -> {}).flush(copy.file());
        close();
        storage.flushes.onDirectoryChanged();
        storage.flushes.request();
        return true;
    }

    /** Closes the new file. An incomplete copy is deleted at the next startup. */
    void close() {
        copy.file().close();
    }
}
