package dev.seedlog.log.file;

import dev.seedlog.env.Disk;
import dev.seedlog.env.OpenMode;
import org.jspecify.annotations.Nullable;

/**
 * An empty marker file in a partition directory that tells recovery where records are known to be corrupt or missing.
 * Recovery verifies the location again, so a stale marker is harmless. Kafka ignores these files.
 *
 * @param offset the base offset of the corrupt segment, or the first missing offset
 */
public record CorruptionMarker(Kind kind, long offset) {

    /** Marks a log that may have lost its tail. The name has no offset, because operators also create this file. */
    public static final CorruptionMarker INCOMPLETE = new CorruptionMarker(Kind.INCOMPLETE, 0);

    /** The kind of problem that the marker records. */
    public enum Kind {
        /** The segment contains corrupt bytes. */
        CORRUPT(".seedlog_corrupt"),
        /** The segment contains corrupt batches that were skipped when the producer state was rebuilt. */
        UNREPLAYED(".seedlog_unreplayed"),
        /** The records from this offset up to the next existing segment are missing. */
        MISSING(".seedlog_missing"),
        /** The log has lost records, and the controller may not know that yet. */
        INCOMPLETE(".seedlog_incomplete");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    /** Parses a marker file name. Returns null if the file is not a marker. */
    public static @Nullable CorruptionMarker of(String name) {
        if (name.equals(Kind.INCOMPLETE.suffix)) {
            return INCOMPLETE;
        }
        for (Kind kind : Kind.values()) {
            if (name.endsWith(kind.suffix) && LogFileNames.offsetOf(name) >= 0) {
                return new CorruptionMarker(kind, LogFileNames.offsetOf(name));
            }
        }
        return null;
    }

    /** Whether this marker refers to a segment that contains corrupt bytes. */
    public boolean marksCorruptBytes() {
        return kind == Kind.CORRUPT || kind == Kind.UNREPLAYED;
    }

    /** Creates the file if it does not exist. */
    public void put(Disk disk, String directory) {
        disk.open(path(directory), OpenMode.CREATE).close();
    }

    /** Deletes the file if it exists. */
    public void remove(Disk disk, String directory) {
        SmallFiles.deleteIfExists(disk, path(directory));
    }

    private String path(String directory) {
        return equals(INCOMPLETE) ? directory + "/" + kind.suffix : LogFileNames.file(directory, offset, kind.suffix);
    }
}
