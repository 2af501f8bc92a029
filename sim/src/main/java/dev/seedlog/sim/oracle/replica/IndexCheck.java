package dev.seedlog.sim.oracle.replica;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.disk.SimDisk;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the indexes of each segment on a simulated disk against the segment's batches, because a wrong index entry can
 * make a lookup skip records. The newest index entries of the active segment are not on disk yet.
 */
record IndexCheck(SimDisk disk, String directory, Differences wrong) {

    /** Describes the wrong entries of a segment's indexes to {@code wrong}. */
    void check(long baseOffset) {
        // The position of each batch and the largest timestamp up to it, by its last offset.
        Map<Long, Long> positions = new HashMap<>();
        Map<Long, Long> timestamps = new HashMap<>();
        BatchCursor cursor = ReplicaLog.batches(read(baseOffset, LogFileNames.LOG).array());
        long largestMs = -1;
        while (cursor.next() == BatchCursor.Step.BATCH) {
            largestMs = cursor.batch().recordCount() > 0 ? Math.max(largestMs, cursor.batch().maxTimestamp())
                    : largestMs;
            positions.put(cursor.batch().lastOffset(), (long) cursor.position() - cursor.batch().sizeBytes());
            timestamps.put(cursor.batch().lastOffset(), largestMs);
        }
        for (ByteBuffer index = read(baseOffset, LogFileNames.INDEX); index.hasRemaining();) {
            long offset = baseOffset + index.getInt();
            long position = index.getInt();
            if (positions.getOrDefault(offset, -1L) != position) {
                wrong.add(offset, "has offset " + offset + " at the wrong position " + position + " in an index");
            }
        }
        for (ByteBuffer index = read(baseOffset, LogFileNames.TIME_INDEX); index.hasRemaining();) {
            long timestampMs = index.getLong();
            long offset = baseOffset + index.getInt();
            if (timestamps.getOrDefault(offset, -1L) != timestampMs) {
                wrong.add(offset, "has a time index with timestamp " + timestampMs + " up to offset " + offset
                        + ", which is not the largest timestamp in that range");
            }
        }
    }

    private ByteBuffer read(long baseOffset, String suffix) {
        String path = LogFileNames.file(directory, baseOffset, suffix);
        boolean exists = disk.names(directory, false).contains(path.substring(directory.length() + 1));
        return ByteBuffer.wrap(exists ? disk.soundContent(path) : new byte[0]);
    }
}
