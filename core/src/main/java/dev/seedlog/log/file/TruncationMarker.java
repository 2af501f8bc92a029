package dev.seedlog.log.file;

import dev.seedlog.env.Disk;
import dev.seedlog.env.OpenMode;

/**
 * An empty marker file indicating that a log truncation is in progress. It is created before the checkpointed offsets
 * are lowered and removed after the truncated files are flushed. If the process crashes in between, the marker tells
 * recovery why records are missing, and that the files must be flushed before anything is appended. Without the marker,
 * loading a log needs no such flush.
 *
 * <p>After a power failure the marker proves nothing, because neither its creation nor its removal is flushed. Recovery
 * then relies on the segment files to tell whether the truncation happened.
 */
public final class TruncationMarker {

    private TruncationMarker() {
    }

    /** Creates the marker, at the start of a truncation. */
    public static void put(Disk disk, String directory) {
        disk.open(path(directory), OpenMode.CREATE).close();
    }

    /** Removes the marker, when the truncation is durable. */
    public static void remove(Disk disk, String directory) {
        SmallFiles.deleteIfExists(disk, path(directory));
    }

    private static String path(String directory) {
        return directory + "/" + LogFileNames.TRUNCATING;
    }
}
