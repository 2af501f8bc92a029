package dev.seedlog.quorum.storage;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFile;
import dev.seedlog.log.file.SmallFiles;
import org.jspecify.annotations.Nullable;

/**
 * Persists the offset below which the local metadata log is both committed and flushed. After a restart, the replica
 * never truncates records below this offset, and treats the log as corrupt if any of them is missing.
 *
 * <p>The file is overwritten on every commit but never flushed, so it survives a process crash but may be stale or
 * invalid after a power failure. In that case the high watermark checkpoint still provides a lower bound. Apache Kafka
 * ignores the file.
 */
public final class CommittedOffsetFile {

    /** The name of the file in the directory of the metadata log. */
    public static final String FILE = LogFileNames.COMMITTED_OFFSET;

    /** The offset is padded to a fixed width, so that each write replaces the entire file. */
    private static final int OFFSET_DIGITS = 20;

    private final Disk disk;
    private final String path;
    private @Nullable DiskFile file;
    private long offset;

    /** Loads the current offset from the given metadata log directory. */
    public CommittedOffsetFile(Disk disk, String directory) {
        this.disk = disk;
        this.path = directory + "/" + FILE;
        this.offset = read(disk, directory, "");
    }

    /**
     * Returns the offset stored in the given directory, or 0 if the file is missing or invalid.
     *
     * @param ending the suffix of a quarantined file, or an empty string for the live file
     */
    public static long read(Disk disk, String directory, String ending) {
        String path = directory + "/" + FILE + ending;
        byte[] bytes = SmallFiles.read(disk, path);
        return bytes == null ? 0 : decode(path, bytes);
    }

    /** Returns the offset in the file contents, or 0 if the contents are corrupt. */
    static long decode(String path, byte[] bytes) {
        try {
            return CheckpointText.number(path, SidecarFile.COMMITTED_OFFSET.decodeText(path, bytes).strip());
        } catch (CorruptFileException e) {
            return 0;
        }
    }

    /** Returns the file contents for the given offset. */
    public static byte[] encode(long offset) {
        String digits = Long.toString(offset);
        return SidecarFile.COMMITTED_OFFSET.encodeText("0".repeat(OFFSET_DIGITS - digits.length()) + digits + "\n");
    }

    /** Writes the offset if it is higher than the stored offset. */
    public void advanceTo(long committedOffset) {
        if (committedOffset <= offset) {
            return;
        }
        offset = committedOffset;
        byte[] contents = encode(offset);
        if (file == null) {
            file = disk.open(path, OpenMode.CREATE);
            if (file.size() > contents.length) {
                // The tail of a corrupt file would invalidate every later write.
                file.truncate(0);
            }
        }
        file.write(0, new BufferSlice[] {BufferSlice.of(contents)}, 1);
    }

    public void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
