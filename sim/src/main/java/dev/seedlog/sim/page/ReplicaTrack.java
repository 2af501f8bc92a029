package dev.seedlog.sim.page;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.SimDisk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Follows the log of one replica on its simulated disk. After an append, it only reads the new bytes. */
final class ReplicaTrack {

    private static final long UNKNOWN = -1;

    private final String node;
    private final String partition;
    private final SimDisk disk;
    private final Map<String, Integer> readBytes = new HashMap<>();
    /** The leader epochs by their first offset. */
    private final TreeMap<Long, Integer> epochs = new TreeMap<>();
    private String directory = "";
    private long startOffset;
    private long highWatermark = UNKNOWN;
    private long endOffset;
    private List<Object> shown = List.of();

    ReplicaTrack(String node, String partition, SimDisk disk) {
        this.node = node;
        this.partition = partition;
        this.disk = disk;
    }

    /** Notes a directory that was touched. The log follows when a replica moves. */
    void locate(String touched) {
        if (!touched.equals(directory) && (directory.isEmpty() || disk.isDirectory(touched))) {
            directory = touched;
            invalidate();
        }
    }

    /** Notes that bytes which were read before may have changed. */
    void invalidate() {
        readBytes.clear();
        epochs.clear();
        endOffset = 0;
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
            startOffset = Math.min(startOffset, endOffset);
            highWatermark = Math.min(highWatermark, endOffset);
            long firstOffset = segments.isEmpty() ? 0 : LogFileNames.offsetOf(segments.get(0));
            state = List.of(Math.max(startOffset, firstOffset), highWatermark, endOffset,
                    epochs.entrySet().stream().map(each -> List.<Object>of(each.getValue(), each.getKey())).toList());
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
        endOffset = Math.max(endOffset, LogFileNames.offsetOf(segment));
        if (position >= disk.size(path)) {
            return;
        }
        BatchCursor cursor = ReplicaLog.batches(position == 0 ? disk.soundContent(path) : disk.content(path, position));
        while (ReplicaLog.isNext(cursor, endOffset)) {
            RecordBatch batch = cursor.batch();
            if (epochs.isEmpty() || epochs.lastEntry().getValue() != batch.partitionLeaderEpoch()) {
                epochs.put(batch.baseOffset(), batch.partitionLeaderEpoch());
            }
            endOffset = batch.nextOffset();
            position += batch.sizeBytes();
        }
        readBytes.put(segment, position);
    }
}
