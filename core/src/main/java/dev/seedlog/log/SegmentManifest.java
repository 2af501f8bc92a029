package dev.seedlog.log;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code .seedlog_segments}, with the base offsets of the segments that a log must have. It shows recovery a
 * deleted segment, also in a compacted log, whose offsets have gaps anyway.
 *
 * <p>A segment is listed once its name is flushed, and unlisted before a truncation or a compaction removes it. The
 * first segment is not listed, because the log start offset stands for it. So a log of one segment has no such file,
 * and neither has the metadata log.
 */
public final class SegmentManifest {

    private static final Logger LOGGER = LoggerFactory.getLogger(SegmentManifest.class);

    private final LogState log;
    private @Nullable CheckpointFile file;
    private int writes;
    /** The base offset of the active segment in the last flush. */
    private long flushedBaseOffset = -1;
    /** The last flushed segment when the list was up to date. */
    @LateInit
    private Segment lastFlushed;
    /** The base offsets of the segments that a compaction merges into the one before them. */
    private List<Long> merged = List.of();

    SegmentManifest(LogState log) {
        this.log = log;
    }

    /** Reads the file in a partition's directory. A missing or corrupt file lists nothing. */
    public static List<Long> read(Disk disk, String directory) {
        String path = directory + "/" + LogFileNames.SEGMENTS;
        byte[] bytes = SmallFiles.read(disk, path);
        try {
            return bytes == null ? List.of() : CheckpointText.decode(path, bytes, 1).stream()
                    .map(fields -> CheckpointText.number(path, fields[0])).toList();
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; it is ignored", e.getMessage());
            return List.of();
        }
    }

    /** A flush is complete that began when the segment at this offset was the active one. */
    void onFlushed(long activeBaseOffset) {
        flushedBaseOffset = activeBaseOffset;
    }

    /** Whether another segment was flushed for the first time. Called after each flush, so it reads no list. */
    boolean hasNewSegment() {
        return lastFlushed != log.segments.get(lastFlushedNumber());
    }

    private int lastFlushedNumber() {
        long end = log.flushedEndOffset;
        return Math.max(0, log.segments.floor(end == flushedBaseOffset ? end : end - 1));
    }

    /** Unlists the segments that a compaction is about to replace, except the first one; see {@link #update}. */
    void unlistMerged(List<Segment> replaced, DiskDone done) {
        merged = replaced.stream().skip(1).map(Segment::baseOffset).toList();
        update(done);
    }

    /** Makes the current list durable. {@code done} is called at once if it is already. */
    void update(DiskDone done) {
        lastFlushed = log.segments.get(lastFlushedNumber());
        if (writes == 0 && current().equals(log.listedSegments)) {
            done.onDone(null);
            return;
        }
        if (file == null) {
            file = new CheckpointFile(log.context.disk(), log.directory, LogFileNames.SEGMENTS, this::encode);
        }
        writes++;
        file.write(failure -> {
            writes--;
            done.onDone(failure);
        });
    }

    private List<Long> current() {
        List<Long> baseOffsets = new ArrayList<>();
        int last = log.kind.belongsToTopic() ? lastFlushedNumber() : 0;
        for (int number = 1; number <= last; number++) {
            baseOffsets.add(log.segments.get(number).baseOffset());
        }
        baseOffsets.removeAll(merged);
        return baseOffsets;
    }

    private byte[] encode() {
        log.listedSegments = current();
        return CheckpointText.encode(log.listedSegments.stream().map(String::valueOf).toList());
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
