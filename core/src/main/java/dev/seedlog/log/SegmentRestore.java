package dev.seedlog.log;

import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentTailCopy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a segment a file again after its name was deleted under a running broker. It copies the batches from the open
 * descriptor, which may be their last copy.
 */
final class SegmentRestore {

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

    static boolean isNeeded(LogState log, Segment segment) {
        return segment.sizeBytes() > 0 && !log.context.disk().exists(segment.file().path());
    }

    /** Copies a slice; true if it has ended. It gives up if the segment has got another path. */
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
        copy.file().flush((generation, end, failure) -> {
            if (failure != null && !log.closed) {
                log.context.health().fail("flushing " + path, failure);
            }
        });
        close();
        storage.flushes.onDirectoryChanged();
        storage.flushes.request();
        return true;
    }

    /** Closes the copy. The next start deletes an incomplete one. */
    void close() {
        copy.file().close();
    }
}
