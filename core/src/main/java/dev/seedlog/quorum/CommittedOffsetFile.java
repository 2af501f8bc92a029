package dev.seedlog.quorum;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.SmallFiles;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Persists the offset below which the local metadata log is both committed and flushed. After a restart, the replica
 * never truncates records below this offset, and treats the log as corrupt if any of them is missing.
 *
 * <p>The file is overwritten on every commit but never flushed, so it survives a process crash but may be stale or
 * invalid after a power failure. In that case the high watermark checkpoint still provides a lower bound. Apache Kafka
 * ignores the file.
 */
final class CommittedOffsetFile {

    /** The name of the file in the directory of the metadata log. */
    static final String FILE = ".seedlog_committed";

    private static final int SIZE_BYTES = 2 * Long.BYTES;
    /** The file stores the offset, followed by the offset multiplied by this odd number, to detect torn writes. */
    private static final long CHECK_FACTOR = 0x9E3779B97F4A7C15L;

    private final Disk disk;
    private final String path;
    private @Nullable DiskFile file;
    private long offset;

    /** Loads the current offset from the given metadata log directory. */
    CommittedOffsetFile(Disk disk, String directory) {
        this.disk = disk;
        this.path = directory + "/" + FILE;
        this.offset = read(disk, directory, "");
    }

    /**
     * Returns the offset stored in the given directory, or 0 if the file is missing or invalid.
     *
     * @param ending the suffix of a quarantined file, or an empty string for the live file
     */
    static long read(Disk disk, String directory, String ending) {
        byte[] bytes = SmallFiles.read(disk, directory + "/" + FILE + ending);
        if (bytes == null || bytes.length != SIZE_BYTES) {
            return 0;
        }
        UnsafeBuffer content = new UnsafeBuffer(bytes);
        long found = content.getLong(0, ByteOrder.BIG_ENDIAN);
        return found > 0 && content.getLong(Long.BYTES, ByteOrder.BIG_ENDIAN) == found * CHECK_FACTOR ? found : 0;
    }

    /** Returns the file contents for the given offset. */
    static byte[] encode(long offset) {
        UnsafeBuffer content = new UnsafeBuffer(new byte[SIZE_BYTES]);
        content.putLong(0, offset, ByteOrder.BIG_ENDIAN);
        content.putLong(Long.BYTES, offset * CHECK_FACTOR, ByteOrder.BIG_ENDIAN);
        return content.byteArray();
    }

    /** Writes the offset if it is higher than the stored offset. */
    void advanceTo(long committedOffset) {
        if (committedOffset <= offset) {
            return;
        }
        offset = committedOffset;
        if (file == null) {
            file = disk.open(path, OpenMode.CREATE);
        }
        file.write(0, new BufferSlice[] {BufferSlice.of(encode(offset))}, 1);
    }

    void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
