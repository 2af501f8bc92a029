package dev.seedlog.sim.page;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks one replica's on-disk log for the timeline viewer. After an append, only the new bytes are read. */
final class ReplicaTrack {

    private static final long UNKNOWN = -1;

    private final String node;
    private final String partition;
    private final SimDisk disk;
    private final Map<String, Integer> readBytes = new HashMap<>();
    private LogLayout layout = new LogLayout();
    private String directory = "";
    private long startOffset;
    private long highWatermark = UNKNOWN;
    private List<Object> shown = List.of();

    ReplicaTrack(String node, String partition, SimDisk disk) {
        this.node = node;
        this.partition = partition;
        this.disk = disk;
    }

    /** Records a modified directory, so that tracking follows the replica after a log directory move. */
    void locate(String touched) {
        if (!touched.equals(directory) && (directory.isEmpty() || disk.isDirectory(touched))) {
            directory = touched;
            invalidate();
        }
    }

    /** Notes that bytes which were read before may have changed. */
    void invalidate() {
        readBytes.clear();
        layout = new LogLayout();
    }

    void setHighWatermark(long offset) {
        highWatermark = offset;
    }

    /** The high watermark is in the memory of a process, so it is unknown until the next one advances it. */
    void forgetHighWatermark() {
        highWatermark = UNKNOWN;
    }

    void setStartOffset(long offset) {
        startOffset = offset;
    }

    /** Adds the state of the log to a page, if it has changed. */
    void sample(long nanos, Page page) {
        List<Object> state = List.of();
        if (disk.isDirectory(directory)) {
            List<String> segments = ReplicaLog.segments(disk, directory);
            segments.forEach(this::read);
            startOffset = Math.min(startOffset, layout.endOffset());
            highWatermark = Math.min(highWatermark, layout.endOffset());
            List<Long> baseOffsets = segments.stream().map(LogFileNames::offsetOf).toList();
            long firstOffset = Math.max(startOffset, baseOffsets.isEmpty() ? 0 : baseOffsets.get(0));
            state = List.of(firstOffset, highWatermark, layout.endOffset(), layout.epochs(), baseOffsets,
                    layout.holesFrom(firstOffset));
        } else {
            startOffset = 0;
            forgetHighWatermark();
        }
        if (!state.equals(shown)) {
            shown = state;
            page.add(new Mark(Mark.Kind.REPLICA, node, nanos, "").about(Mark.partition(partition))
                    .data(state.toArray()));
        }
    }

    private void read(String segment) {
        String path = directory + "/" + segment;
        int position = readBytes.getOrDefault(segment, 0);
        layout.skipTo(LogFileNames.offsetOf(segment));
        if (position >= disk.size(path)) {
            return;
        }
        BatchCursor cursor = ReplicaLog.batches(position == 0 ? disk.soundContent(path) : disk.content(path, position));
        while (ReplicaLog.isNext(cursor, layout.endOffset())) {
            layout.add(cursor.batch());
            position += cursor.batch().sizeBytes();
        }
        readBytes.put(segment, position);
    }
}
