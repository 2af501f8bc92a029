package dev.seedlog.log.file;

import dev.seedlog.env.Disk;
import dev.seedlog.env.OpenMode;
import org.jspecify.annotations.Nullable;

/**
 * An empty file in a log's directory that points recovery to known damage. Recovery examines the place again, so an
 * outdated marker does no harm. Kafka ignores these files.
 *
 * @param offset the base offset of the damaged segment, or the start of the hole
 */
public record DamageMarker(Kind kind, long offset) {

    /** The marker of a log that may have lost its end. Operators create it too, so its name has no offset. */
    public static final DamageMarker INCOMPLETE = new DamageMarker(Kind.INCOMPLETE, 0);

    /** The defect. */
    public enum Kind {
        /** The segment has damaged bytes. */
        DAMAGED(".seedlog_damaged"),
        /** The segment has damaged bytes, and the producer state was rebuilt without them. */
        UNREPLAYED(".seedlog_unreplayed"),
        /** The segments from this offset up to the next one are missing. */
        MISSING(".seedlog_missing"),
        /** The log has lost records, and the controller may not know that yet. */
        INCOMPLETE(".seedlog_incomplete");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    /** The marker with this file name; null if the file is none. */
    public static @Nullable DamageMarker of(String name) {
        if (name.equals(Kind.INCOMPLETE.suffix)) {
            return INCOMPLETE;
        }
        for (Kind kind : Kind.values()) {
            if (name.endsWith(kind.suffix) && LogFileNames.offsetOf(name) >= 0) {
                return new DamageMarker(kind, LogFileNames.offsetOf(name));
            }
        }
        return null;
    }

    /** Whether it names a segment with damaged bytes. */
    public boolean marksDamagedBytes() {
        return kind == Kind.DAMAGED || kind == Kind.UNREPLAYED;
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
